import { pathOf } from '../../ui/router.ts';

/** A class's story, from its beginning or from a step such as `2-1-3/result`. */
export function storyPath(id: string, step?: string): string {
  return pathOf({ name: 'replay', id }) + (step === undefined ? '' : `?step=${encodeURIComponent(step)}`);
}

/** The tools for one recording. `at`: virtual milliseconds. `back`: the step of the story that they return to. */
export function toolsPath(recording: string, place: { at?: number | undefined; back?: string } = {}): string {
  const given = Object.entries(place).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  );
  return `${pathOf({ name: 'replay', id: recording })}?${['tools', new URLSearchParams(given).toString()].filter(Boolean).join('&')}`;
}
