/** No more classrooms fit in memory. */
export class TooManyClassrooms extends Error {
  override readonly name = 'TooManyClassrooms';
}

/** A temporary failure: a retry in a moment will succeed. */
export class RetryableError extends Error {
  override readonly name: string = 'RetryableError';
}

/** The server is shutting down. The next one will open its classrooms. */
export class Draining extends RetryableError {
  override readonly name = 'Draining';
  constructor() {
    super('the server is shutting down: try again in a moment');
  }
}

/** Another process has just acquired the class. */
export class ServedElsewhere extends RetryableError {
  override readonly name = 'ServedElsewhere';
  constructor() {
    super('another server has just opened this class: try again in a moment');
  }
}

/** The heap is too full to load another class. */
export class OutOfMemory extends TooManyClassrooms {
  constructor() {
    super('the server has no memory left for another class: try again in a few minutes');
  }
}
