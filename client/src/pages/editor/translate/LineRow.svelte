<script lang="ts">
  import { droppedDetails } from '#shared/teaching/translation/line-problems.ts';
  import { formatList } from '#shared/text/lists.ts';
  import { writingOf } from '#shared/text/writing.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Row from '../fields/Row.svelte';
  import { t } from './messages.ts';
  import type { OutdatedLine } from './outdated-lines.ts';
  import SideBySide from './SideBySide.svelte';

  /** One line, which is in the language `from`, and the field for its translation. */
  type Props = {
    readonly label: string;
    readonly line: string;
    readonly from: string;
    readonly language: string;
    readonly value: string;
    readonly problem: string | undefined;
    /** What the line was before an edit. */
    readonly earlier: OutdatedLine | undefined;
    readonly onchange: (text: string) => void;
    readonly ondiscard: (earlier: OutdatedLine) => void;
  };
  let { label, line, from, language, value, problem, earlier, onchange, ondiscard }: Props = $props();
  const id = $props.id();

  /** Roughly what fits one row of the field, for browsers that do not size it to its content. */
  const ROW_LENGTH = 40;

  let field = $state<HTMLTextAreaElement>();
  /** The warning is about the text as it was when the field was entered, so that it does not flicker while typing. */
  let entered = $state<string | null>(null);
  const checked = $derived(entered ?? value);
  const dropped = $derived(checked.trim() === '' ? [] : droppedDetails(line, checked));

  function review(old: OutdatedLine, isReused: boolean): void {
    if (isReused) onchange(old.translation);
    ondiscard(old);
    field?.focus();
  }
</script>

<div
  class="v-stack contained gap-1"
  data-place="translations.{language}.{line}"
  data-problem={problem === undefined ? undefined : ''}
>
  <span class="text-xs text-soft text-strong" id="{id}-label">{label}</span>
  <SideBySide>
    <p class="original typed-lines" id="{id}-line" translate="no" {...writingOf(from)}>{line}</p>
    <textarea
      bind:this={field}
      rows={Math.ceil(line.length / ROW_LENGTH)}
      aria-labelledby="{id}-label {id}-line"
      aria-describedby="{id}-note"
      aria-invalid={problem !== undefined}
      {...writingOf(language)}
      {value}
      oninput={({ currentTarget }) => onchange(currentTarget.value)}
      onfocus={() => (entered = value)}
      onblur={() => (entered = null)}
    ></textarea>
  </SideBySide>
  {#if problem !== undefined}
    <p class="text-s text-strong text-fail break-anywhere" id="{id}-note">{t('problem', { problem })}</p>
  {:else if dropped.length > 0}
    <p class="text-s text-info" id="{id}-note">{t('dropped', { details: formatList(dropped) })}</p>
  {/if}
  {#if earlier !== undefined}
    <div class="callout tint-info v-stack contained text-s">
      <SideBySide>
        <div>
          <b>{t('changed')}</b>
          <p class="typed-lines" {...writingOf(from)}>{earlier.line}</p>
        </div>
        <div>
          <b>{t('earlier')}</b>
          <p class="typed-lines" {...writingOf(language)}>{earlier.translation}</p>
        </div>
      </SideBySide>
      <Row>
        <Button size="s" onclick={() => review(earlier, true)}>{t('reuse')}</Button>
        <Button size="s" onclick={() => review(earlier, false)}>{t('discard')}</Button>
      </Row>
    </div>
  {/if}
</div>

<style>
  .original {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--sunken);
  }
  textarea {
    align-self: stretch;
    width: 100%;
    min-height: 2.5rem;
    padding-block: var(--space-2);
    resize: none;
    field-sizing: content;
  }
  textarea[aria-invalid='true'] {
    border-color: var(--fail);
  }
</style>
