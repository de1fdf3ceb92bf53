import { Encoder, PacketType } from 'socket.io-parser';
import { expect, test } from 'vitest';
import { jsonParser } from '#server/sockets/json-parser.ts';

test.each([
  { type: PacketType.CONNECT, nsp: '/', data: { sid: 'abc' } },
  { type: PacketType.CONNECT_ERROR, nsp: '/other', data: { message: 'Invalid namespace' } },
  { type: PacketType.DISCONNECT, nsp: '/' },
  { type: PacketType.CONNECT, nsp: '/', data: null },
  { type: PacketType.CONNECT, data: { sid: 'abc' } },
  { type: PacketType.EVENT, nsp: '/', data: ['frame', { inputs: [1, null, 'é"\n'], report: false }] },
  { type: PacketType.ACK, nsp: '/', id: 0, data: [{ ok: true }] },
])('a packet of type $type is encoded as by the default parser', (packet) => {
  expect(new jsonParser.Encoder().encode(packet)).toEqual(new Encoder().encode(packet));
});
