import type { IncomingMessage } from 'node:http';

/**
 * Reads a request's body and puts it back, so that the request can still be handled locally if forwarding fails.
 * Null if the body is longer than `bytesMax`. Rejects if the client disconnects.
 */
export function peekBody(request: IncomingMessage, bytesMax: number): Promise<Buffer | null> {
  const { 'content-length': announced = '0', 'transfer-encoding': encoding } = request.headers;
  if (announced === '0' && encoding === undefined) return Promise.resolve(Buffer.alloc(0));
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let length = 0;
    const onClose = () => reject(new Error('the client disconnected'));
    const finish = (body: Buffer | null) => {
      request.off('readable', onReadable).off('close', onClose);
      resolve(body);
    };
    const onReadable = () => {
      while (request.readableLength > 0) {
        const part = request.read() as Buffer;
        length += part.length;
        if (length > bytesMax) return finish(null);
        parts.push(part);
      }
      if (!request.complete) return;
      const body = Buffer.concat(parts);
      // In the same tick as the last read: a stream that has emitted 'end' takes nothing back.
      request.unshift(body);
      finish(body);
    };
    if (request.destroyed) return onClose();
    request.on('readable', onReadable).once('close', onClose);
    if (request.complete) onReadable();
  });
}
