import { CHAIN_START, encodeLine, type Line } from '#shared/recording/codec.ts';
import type { Command } from '#shared/engine/command.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import { DEFAULT_NETWORK, type Header } from '#shared/engine/header.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { FORMAT_VERSION } from '#shared/recording/codec.ts';
import { readRecording } from '#shared/recording/read.ts';
import {
  Checkpointer,
  checkpointLine,
  entryLine,
  headerLine,
  type Recording,
} from '#shared/recording/recording.ts';
import { someCommands } from './runs.ts';
import { setupOf } from '#shared/engine/setup.ts';

export function headerFor(system: string, nodes: number, seed = 1): Header {
  return {
    format: 'quorum-call',
    version: FORMAT_VERSION,
    engine: ENGINE_NUMBER,
    id: `${system}-${seed}`,
    opened: '2026-03-02T09:00:00.000Z',
    system,
    knobs: {},
    workload: 'key-value',
    seed,
    nodes: Array.from({ length: nodes }, (_, index) => `n${index + 1}`),
    groups: { left: ['n1'], right: [] },
    network: DEFAULT_NETWORK,
  };
}

/** The lines of a run: its commands at their times, and a checkpoint every `every` milliseconds. */
export function record(
  header: Header,
  commands: readonly { readonly at: number; readonly command: Command }[],
  until: number,
  every: number,
): Line[] {
  const simulation = new Simulation(header);
  const checkpointer = new Checkpointer(null);
  const lines: Line[] = [headerLine(header)];
  let due = every;
  const advance = (at: number): void => {
    for (; due <= at; due += every) {
      simulation.advance(due);
      lines.push(checkpointLine(checkpointer.take(simulation)));
    }
    simulation.advance(at);
  };
  for (const { at, command } of commands) {
    advance(at);
    const seq = simulation.seq + 1;
    const entry = { seq, at, command, ref: seq % 3 === 0 ? `ref-${String(seq).padStart(8, '0')}` : null };
    lines.push(entryLine(entry));
    simulation.apply(entry);
  }
  advance(until);
  return lines;
}

/** A run with operations and faults of every kind, as lines. */
export function recordSome(header: Header, until: number, every: number): Line[] {
  return record(header, someCommands(setupOf(header), until, header.seed), until, every);
}

/** Lines as the text of a file, chained. */
export function textOf(lines: readonly Line[]): string {
  let chain = CHAIN_START;
  return lines
    .map((line) => {
      const encoded = encodeLine(line, chain);
      chain = encoded.chain;
      return `${encoded.text}\n`;
    })
    .join('');
}

/** Lines as a recording, by way of their text. */
export function recordingOf(lines: readonly Line[]): Recording {
  const { recording, damage } = readRecording(textOf(lines));
  if (recording === null || damage !== null) throw new Error(damage?.message ?? 'no recording');
  return recording;
}

/** A small recording as the lines of a file: its header, and so many entries. */
export function linesOf(id: string, count: number): string[] {
  const network = { delay: 1, jitter: 0 };
  const header = { ...headerFor('etcd', 2), id, engine: 1, opened: null, groups: { Ä: ['n1'] }, network };
  const entries = Array.from({ length: count }, (_, i) =>
    entryLine({ seq: i + 1, at: i + 1, command: { kind: 'hold', held: i % 2 === 1 }, ref: null }),
  );
  return textOf([headerLine(header), ...entries])
    .trimEnd()
    .split('\n');
}
