<script lang="ts">
  import { FAQ_MAX, type SlideWords } from '#shared/teaching/slide-spec.ts';
  import Button from '../../../ui/Button.svelte';
  import { slideWords } from '../edits.ts';
  import RemoveButton from '../fields/RemoveButton.svelte';
  import Row from '../fields/Row.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import { unlessEmpty } from '../values.ts';
  import { t } from './messages.ts';

  /** What is written about a slide besides its own text: the explanation for students, and the teacher's notes. */
  let { id }: { readonly id: string } = $props();

  const session = getSession();
  const words = $derived<SlideWords>(session.lesson.words.slides?.[id] ?? {});
  const faq = $derived(words.faq ?? []);
  const isLobby = $derived(id === 'lobby');
  const edit = (): SlideWords => slideWords(session.lesson, id);

  function removeQuestion(index: number): void {
    // An empty list would hide the questions that a slide has by default.
    edit().faq = faq.length === 1 ? undefined : faq.filter((_, i) => i !== index);
  }
</script>

<TextInput
  label={t(isLobby ? 'purpose' : 'slideExplanation')}
  hint={t(isLobby ? 'purposeHint' : id === 'result' ? 'resultExplanationHint' : 'slideExplanationHint')}
  rows={3}
  value={words.explanation}
  onchange={(text) => (edit().explanation = unlessEmpty(text))}
/>
<TextInput
  label={t(isLobby ? 'lobbySay' : 'say')}
  hint={t('private')}
  rows={2}
  value={words.say}
  onchange={(text) => (edit().say = unlessEmpty(text))}
/>
{#each faq as entry, i (i)}
  <div class="v-stack contained gap-1" role="group" aria-label={t('faq', { number: i + 1 })}>
    <Row>
      <TextInput
        label={t('faqQuestion')}
        rows={2}
        value={entry.question}
        onchange={(text) => (entry.question = text)}
      />
      <TextInput
        label={t('faqAnswer')}
        rows={2}
        value={entry.answer}
        onchange={(text) => (entry.answer = text)}
      />
      <RemoveButton label={t('removeFaq')} onclick={() => removeQuestion(i)} />
    </Row>
    <label class="h-stack text-s">
      <input
        type="checkbox"
        checked={entry.forStudents === true}
        onchange={({ currentTarget }) => (entry.forStudents = currentTarget.checked ? true : undefined)}
      />
      {t('faqForStudents')}
    </label>
  </div>
{/each}
{#if faq.length < FAQ_MAX}
  <Row>
    <Button size="s" onclick={() => (edit().faq = [...faq, { question: '', answer: '' }])}
      >{t('addFaq')}</Button
    >
  </Row>
{/if}
