/**
 * A transaction ID: the leader's epoch in the upper 32 bits and a counter in the lower (ZooKeeper's ZxidUtils). As
 * a JavaScript number it is exact up to about epoch two million.
 */
export function makeZxid(epoch: number, counter: number): number {
  return epoch * EPOCH + counter;
}

export function epochOf(zxid: number): number {
  return Math.floor(zxid / EPOCH);
}

/** As ZooKeeper's logs show it: `0x100000002`. */
export function showZxid(zxid: number): string {
  return `0x${zxid.toString(16)}`;
}

const EPOCH = 0x1_0000_0000;
