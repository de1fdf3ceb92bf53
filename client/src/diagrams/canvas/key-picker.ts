import { getContext, setContext } from 'svelte';

/** Called with the key of a tapped cell. The player has one, and so have the teacher's pictures after the reveal. */
export type KeyPicker = (key: string) => void;
type ReadKeyPicker = () => KeyPicker | undefined;

const KEY = Symbol('key picker');

export function provideKeyPicker(read: ReadKeyPicker): void {
  setContext(KEY, read);
}

export function useKeyPicker(): ReadKeyPicker {
  return getContext<ReadKeyPicker | undefined>(KEY) ?? (() => undefined);
}
