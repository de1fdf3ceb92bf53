import bytes from '../guest/bytes.js?raw';
import diagnostics from '../guest/diagnostics.js?raw';
import events from '../guest/events.js?raw';
import files from '../guest/files.js?raw';
import jsonLosses from '../guest/json-losses.js?raw';
import nodeApi from '../guest/node-api.js?raw';
import probes from '../guest/probes.js?raw';
import runtime from '../guest/runtime.js?raw';
import streams from '../guest/streams.js?raw';
import values from '../guest/values.js?raw';
import type { GuestFile } from './guest-file.ts';

const SOURCES: Readonly<Record<GuestFile, string>> = {
  bytes,
  diagnostics,
  events,
  files,
  'json-losses': jsonLosses,
  'node-api': nodeApi,
  probes,
  runtime,
  streams,
  values,
};

export function guestSource(file: GuestFile): string {
  return SOURCES[file];
}
