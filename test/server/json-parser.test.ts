import { Encoder, PacketType } from 'socket.io-parser';
import { expect, test, vi } from 'vitest';
import { jsonParser } from '#server/sockets/json-parser.ts';

test.each([
  { type: PacketType.CONNECT, nsp: '/', data: { sid: 'abc' } },
  { type: PacketType.CONNECT_ERROR, nsp: '/other', data: { message: 'Invalid namespace' } },
  { type: PacketType.DISCONNECT, nsp: '/' },
  { type: PacketType.CONNECT, nsp: '/', data: null },
  { type: PacketType.CONNECT, data: { sid: 'abc' } },
  { type: PacketType.EVENT, nsp: '/', data: ['frame', { inputs: [1, null, 'é"\n'], report: false }] },
  { type: PacketType.EVENT, nsp: '/', data: ['activity', Object.freeze({ activity: { task: 'é"' } })] },
  { type: PacketType.ACK, nsp: '/', id: 0, data: [{ ok: true }] },
])('a packet of type $type is encoded as by the default parser', (packet) => {
  expect(new jsonParser.Encoder().encode(packet)).toEqual(new Encoder().encode(packet));
});

test('a frozen payload is encoded once for all connections, and any other each time', () => {
  const encodingsOf = (prepare: (payload: object) => object): number => {
    const payload = prepare({ toJSON: vi.fn(() => 'view') });
    for (let i = 0; i < 3; i++)
      new jsonParser.Encoder().encode({ type: PacketType.EVENT, data: ['activity', payload] });
    return payload.toJSON.mock.calls.length;
  };
  expect([encodingsOf(Object.freeze), encodingsOf((payload) => payload)]).toEqual([1, 3]);
});
