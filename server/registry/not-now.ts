/** Nothing more fits into memory. */
export class TooManyClassrooms extends Error {
  override readonly name = 'TooManyClassrooms';
}

/** Whoever asks again in a moment is answered. */
export class RetryableError extends Error {
  override readonly name: string = 'RetryableError';
}

/** The server is about to stop: its classrooms are opened by the next one. */
export class Draining extends RetryableError {
  override readonly name = 'Draining';
  constructor() {
    super('the server is shutting down: try again in a moment');
  }
}

/** Another process took the class a moment ago. */
export class ServedElsewhere extends RetryableError {
  override readonly name = 'ServedElsewhere';
  constructor() {
    super('another server has just opened this class: try again in a moment');
  }
}
