import { readFileSync } from 'node:fs';
import type { Row } from './report.ts';

/** The value below which a share of the sorted samples lies: 0.99 for the 99th percentile. */
export function percentile(samples: readonly number[], share: number): number {
  const sorted = [...samples].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}

export function median(samples: readonly number[]): number {
  return percentile(samples, 0.5);
}

/** Milliseconds that some work took by the clock, and by the processor alone: other programs disturb only the first. */
export function timed(work: () => void): { readonly wall: number; readonly processor: number } {
  const start = performance.now();
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return { wall: performance.now() - start, processor: (user + system) / 1000 };
}

/** The CPU time of all of a process's threads so far, in milliseconds. Linux only. */
export function cpuMsOf(pid: number | undefined): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const [user = NaN, system = NaN] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12, 14).map(Number);
  return (user + system) * 10;
}

/** The machine's monotonic clock, which all its processes share. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Values below ten keep one decimal. */
export function row(figure: string, value: number, unit: string, note = ''): Row {
  return { figure, value: value < 10 ? Math.round(10 * value) / 10 : Math.round(value), unit, note };
}
