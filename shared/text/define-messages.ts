import MessageFormat, { type MessageFunction } from '@messageformat/core';
import { createCatalogue, SOURCE_LANGUAGE } from './catalogue.ts';
import { encodeTags } from './message-tags.ts';
import type { MessageSources, Translator } from './message-types.ts';

/**
 * Declares a folder's English messages: see `docs/internals/messages.md`. This body runs only in tests and scripts.
 * Vite replaces the call with compiled messages, so that no page downloads the compiler.
 */
export function defineMessages<const Sources extends MessageSources>(sources: Sources): Translator<Sources> {
  const compiler = new MessageFormat(SOURCE_LANGUAGE);
  const compileOnFirstUse = (source: string): MessageFunction<'string'> => {
    let message: MessageFunction<'string'> | undefined;
    return (values) => (message ??= compiler.compile(encodeTags(source)))(values);
  };
  return createCatalogue(
    Object.fromEntries(Object.entries(sources).map(([key, source]) => [key, compileOnFirstUse(source)])),
    unbuiltIdOf(sources),
  );
}

/** What identifies a catalogue in a translation when it runs from source, where it does not know its folder. */
export function unbuiltIdOf(sources: MessageSources): string {
  return JSON.stringify(sources);
}
