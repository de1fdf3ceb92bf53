import { getContext, setContext } from 'svelte';

/** Called with the key of a tapped cell. Only the teacher's pictures have one, and only after the reveal. */
export type KeyPicker = (key: string) => void;
type ReadKeyPicker = () => KeyPicker | undefined;

const KEY = Symbol('key picker');

export function provideKeyPicker(read: ReadKeyPicker): void {
  setContext(KEY, read);
}

export function useKeyPicker(): ReadKeyPicker {
  return getContext<ReadKeyPicker | undefined>(KEY) ?? (() => undefined);
}
