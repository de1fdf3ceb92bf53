<script lang="ts">
  import { closingRun } from '#shared/teaching/questions/lesson-questions.ts';
  import { CHOICES_MAX } from '#shared/teaching/questions/question.ts';
  import Button from '../../../ui/Button.svelte';
  import { removeClosingAnswer, setClosingAnswer, UNMARKED } from '../answers.ts';
  import { removeClosingQuestion, slideWords } from '../edits.ts';
  import HeadlineHint from '../fields/HeadlineHint.svelte';
  import Place from '../fields/Place.svelte';
  import RemoveButton from '../fields/RemoveButton.svelte';
  import RightAnswer from '../fields/RightAnswer.svelte';
  import Row from '../fields/Row.svelte';
  import Section from '../fields/Section.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { letterOf } from '../problems.ts';
  import { getSession } from '../session.svelte.ts';
  import { unlessEmpty } from '../values.ts';
  import { t } from './messages.ts';
  import { t as placeText } from '../text/places/messages.ts';

  const session = getSession();
  const { lesson } = $derived(session);
  const { apply } = $derived(lesson.words);
  const recap = $derived(closingRun(lesson)?.id);

  function add(): void {
    lesson.apply = { expected: UNMARKED };
    lesson.words.apply = { question: '', choices: ['', ''], explains: '' };
  }
</script>

<Section title={placeText('field.words.apply')} text={t('closingText')}>
  <Place at="words.apply">
    {#if apply === undefined}
      <Row><Button size="s" onclick={add}>{t('addClosing')}</Button></Row>
    {:else}
      <TextInput
        label={t('closingQuestion')}
        rows={2}
        value={apply.question}
        onchange={(text) => (apply.question = text)}
      />
      <HeadlineHint text={apply.question} place="words.apply.question" />
      <TextInput
        label={t('given')}
        value={lesson.words.slides?.['apply']?.given}
        onchange={(text) => (slideWords(lesson, 'apply').given = unlessEmpty(text))}
      />
      {#each apply.choices as choice, i (i)}
        {@const label = t('closingAnswer', { letter: letterOf(i) })}
        <Row>
          <TextInput {label} value={choice} onchange={(text) => (apply.choices[i] = text)} />
          <RightAnswer
            group="closing"
            {label}
            checked={lesson.apply?.expected === i}
            onchange={() => setClosingAnswer(lesson, i)}
          />
          <RemoveButton
            label={t('removeAnswer', { letter: letterOf(i) })}
            disabled={apply.choices.length <= 2}
            onclick={() => removeClosingAnswer(lesson, i)}
          />
        </Row>
      {/each}
      <TextInput
        label={t('closingExplains')}
        rows={2}
        value={apply.explains}
        onchange={(text) => (apply.explains = text)}
      />
      {#if recap !== undefined}
        {@const words = lesson.words.slides?.[recap]}
        <TextInput
          label={t('closingCaption')}
          value={words?.caption}
          onchange={(text) => (slideWords(lesson, recap).caption = text)}
        />
        {#if closingRun(lesson)?.when !== undefined}
          <TextInput
            label={t('outcome')}
            value={words?.outcome}
            onchange={(text) => (slideWords(lesson, recap).outcome = unlessEmpty(text))}
          />
        {/if}
      {/if}
      <Row>
        <Button size="s" disabled={apply.choices.length >= CHOICES_MAX} onclick={() => apply.choices.push('')}
          >{t('addAnswer')}</Button
        >
        <Button size="s" onclick={() => removeClosingQuestion(lesson)}>{t('removeClosing')}</Button>
      </Row>
    {/if}
  </Place>
</Section>
