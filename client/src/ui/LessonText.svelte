<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ClassValue } from 'svelte/elements';
  import { isSameWriting } from '#shared/text/language-runs.ts';
  import { withPlainLineEnds } from '#shared/text/line-ends.ts';
  import type { TextScope } from '#shared/text/scope.ts';
  import { markLessonText } from './lesson-text.ts';

  /**
   * Text that is a lesson's or a teacher's, or that quotes one, with its language and direction. It fills its parent's
   * line, so that right-to-left text stands at the right. It keeps the lines that were typed. One line in the page's own
   * language gets no element.
   */
  type Props = {
    readonly text: string;
    /** Its lesson's, if the page is not kept in that lesson's language. */
    readonly scope?: TextScope | undefined;
    /** It shares its line with other text. */
    readonly inline?: boolean;
    /** Makes it a heading, because a screen reader's list of headings takes the language from that element. */
    readonly heading?: { readonly level: number; readonly id?: string; readonly class?: ClassValue };
    /** Shown in the place of `text`, if that needs markup. */
    readonly children?: Snippet;
  };
  const { text, scope, inline = false, heading, children }: Props = $props();

  const shown = $derived(withPlainLineEnds(text));
  const hasLines = $derived(shown.includes('\n'));
  const marked = $derived(markLessonText(shown, scope));
</script>

{#snippet content()}
  {#if children !== undefined}
    {@render children()}
  {:else if marked === null}
    {shown}
  {:else}
    {#each marked.runs as run, index (index)}
      {#if isSameWriting(run, marked)}
        {run.text}
      {:else}
        <span lang={run.lang} dir={run.dir}>
          {run.text}
        </span>
      {/if}
    {/each}
  {/if}
{/snippet}

{#if heading !== undefined}
  <svelte:element
    this={`h${heading.level}`}
    id={heading.id}
    class={[heading.class, { 'typed-lines': hasLines }]}
    lang={marked?.lang}
    dir={marked?.dir}
  >
    {@render content()}
  </svelte:element>
{:else if marked === null && !hasLines}
  {@render content()}
{:else}
  <span class={{ block: !inline, 'typed-lines': hasLines }} lang={marked?.lang} dir={marked?.dir}>
    {@render content()}
  </span>
{/if}

<style>
  .block {
    display: block;
  }
  :global(.truncate) > .block {
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
