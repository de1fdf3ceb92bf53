import * as v from 'valibot';

/** An ID that the sender of a command generates. It is unique and does not identify the sender. */
export const RequestId = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9_-]{8,40}$/, 'must be 8 to 40 letters and digits'),
);
