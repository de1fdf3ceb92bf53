<script lang="ts">
  import { FAQ_MAX } from '#shared/teaching/slide-spec.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { slideWords } from '../edits.ts';
  import RemoveButton from '../fields/RemoveButton.svelte';
  import Row from '../fields/Row.svelte';
  import { getSession } from '../session.svelte.ts';
  import { t } from './messages.ts';
  import type { WordField } from './word-field.ts';
  import WordInput from './WordInput.svelte';

  /** The questions that students are likely to ask at a slide. `fields` has each one's question and answer. */
  let { id, fields }: { readonly id: string; readonly fields: readonly WordField[] } = $props();

  const session = getSession();
  const faq = $derived(session.lesson.words.slides?.[id]?.faq ?? []);

  function add(): void {
    slideWords(session.lesson, id).faq = [...faq, { question: '', answer: '' }];
  }

  function remove(index: number): void {
    // An empty list would hide the questions that a slide has by default.
    slideWords(session.lesson, id).faq = faq.length === 1 ? undefined : faq.filter((_, i) => i !== index);
  }
</script>

{#each faq as entry, i (i)}
  <div class="v-stack contained gap-1" role="group" aria-label={t('faq.title', { number: i + 1 })}>
    {#each fields.filter(({ place }) => place.includes(`.faq[${i}].`)) as field (field.place)}
      <WordInput {field} />
    {/each}
    <div class="h-stack">
      <label class="h-stack text-s">
        <input
          type="checkbox"
          checked={entry.forStudents === true}
          onchange={({ currentTarget }) => (entry.forStudents = currentTarget.checked ? true : undefined)}
        />
        {t('faq.forStudents')}
      </label>
      <RemoveButton label={t('faq.remove')} onclick={() => remove(i)} />
    </div>
  </div>
{/each}
{#if faq.length < FAQ_MAX}
  <Row><Button size="s" onclick={add}>{t('faq.add')}</Button></Row>
{/if}

<style>
  label {
    flex: 1;
  }
</style>
