/**
 * A script in `guest/`, which runs inside QuickJS. Each is one function expression, which the interpreter evaluates and
 * calls. The `#guest-source` import in package.json resolves to `bundled.ts` under Vite, and otherwise to `from-disk.ts`.
 */
export type GuestFile =
  | 'bytes'
  | 'diagnostics'
  | 'events'
  | 'files'
  | 'json-losses'
  | 'node-api'
  | 'probes'
  | 'runtime'
  | 'streams'
  | 'values';
