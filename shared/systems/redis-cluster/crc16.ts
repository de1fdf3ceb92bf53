/**
 * CRC-16/XMODEM (polynomial 0x1021, start 0) over the UTF-8 bytes of a text: the checksum behind Redis Cluster's
 * hash slots (Redis Cluster specification, appendix A).
 */
export function crc16(text: string): number {
  let crc = 0;
  for (const byte of utf8(text)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = (crc & 0x8000) === 0 ? crc << 1 : (crc << 1) ^ 0x1021;
    crc &= 0xffff;
  }
  return crc;
}

function utf8(text: string): number[] {
  return Array.from(text).flatMap((letter) => {
    const code = letter.codePointAt(0) ?? 0;
    const continuation = (shift: number): number => 0x80 | ((code >> shift) & 0x3f);
    if (code < 0x80) return [code];
    if (code < 0x800) return [0xc0 | (code >> 6), continuation(0)];
    if (code < 0x10000) return [0xe0 | (code >> 12), continuation(6), continuation(0)];
    return [0xf0 | (code >> 18), continuation(12), continuation(6), continuation(0)];
  });
}
