<script lang="ts">
  import { hasIsolates } from '#shared/text/lists.ts';
  import type { MessagePart } from '#shared/text/message-types.ts';

  /**
   * A sentence with bold parts, and with names that a browser must not translate. Give it a message's `parts`, or
   * finished `text`, in which it finds a person's `name`, or else any room code.
   */
  type Props =
    | { readonly parts: readonly MessagePart[] }
    | { readonly text: string; readonly name?: string | undefined };
  const props: Props = $props();

  const parts = $derived('parts' in props ? props.parts : findName(props.text, props.name ?? ''));

  function findName(text: string, name: string): MessagePart[] {
    const kept = name || /\b[\dA-Z]{3}-[\dA-Z]{3}\b/.exec(text)?.[0];
    if (kept === undefined) return [{ text, isBold: false, isName: false }];
    // A short name must not split the words that happen to contain it.
    const literal = kept.replace(/\W/g, '\\$&');
    return text
      .replace(new RegExp(`(^|\\W)(${literal})(?!\\w)`, 'g'), '$1\0$2\0')
      .split('\0')
      .map((piece, index) => ({ text: piece, isBold: false, isName: index % 2 === 1 }));
  }
</script>

<!-- A list isolates each of its names, and must not take its direction from the first. -->
{#snippet content({ text, isName }: MessagePart)}
  {#if isName}<bdi translate="no" dir={hasIsolates(text) ? 'ltr' : undefined}>{text}</bdi>{:else}{text}{/if}
{/snippet}

{#each parts as part, index (index)}
  {#if part.isBold}<strong>{@render content(part)}</strong>{:else}{@render content(part)}{/if}
{/each}
