<script lang="ts">
  import { CHOICES_MAX } from '../../../../../shared/teaching/question.ts';
  import Button from '../../../ui/Button.svelte';
  import { indexAfterRemoval } from '../edits.ts';
  import Place from '../fields/Place.svelte';
  import RemoveButton from '../fields/RemoveButton.svelte';
  import RightAnswer from '../fields/RightAnswer.svelte';
  import Row from '../fields/Row.svelte';
  import Section from '../fields/Section.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { letterOf } from '../problems.ts';
  import { getSession } from '../session.svelte.ts';
  import { fieldLabels, formWords as t } from '../words.ts';

  const session = getSession();
  const { lesson } = $derived(session);
  const { apply } = $derived(lesson.words);

  function setPresent(isPresent: boolean): void {
    lesson.apply = isPresent ? { expected: 0 } : undefined;
    lesson.words.apply = isPresent ? { question: '', choices: ['', ''], explains: '' } : undefined;
  }

  function removeAnswer(index: number): void {
    apply?.choices.splice(index, 1);
    lesson.apply = { expected: indexAfterRemoval(lesson.apply?.expected ?? 0, index) };
  }
</script>

<Section title={fieldLabels['words.apply']} text={t.closingText}>
  <Place at="words.apply">
    {#if apply === undefined}
      <Row><Button size="s" onclick={() => setPresent(true)}>{t.addClosing}</Button></Row>
    {:else}
      <TextInput
        label={t.closingQuestion}
        rows={2}
        value={apply.question}
        onchange={(text) => (apply.question = text)}
      />
      {#each apply.choices as choice, i (i)}
        {@const label = t.closingAnswer(letterOf(i))}
        <Row>
          <TextInput {label} value={choice} onchange={(text) => (apply.choices[i] = text)} />
          <RightAnswer
            group="closing"
            {label}
            checked={lesson.apply?.expected === i}
            onchange={() => (lesson.apply = { expected: i })}
          />
          <RemoveButton
            label={t.removeNamed(label)}
            disabled={apply.choices.length <= 2}
            onclick={() => removeAnswer(i)}
          />
        </Row>
      {/each}
      <TextInput
        label={t.closingExplains}
        rows={2}
        value={apply.explains}
        onchange={(text) => (apply.explains = text)}
      />
      <Row>
        <Button size="s" disabled={apply.choices.length >= CHOICES_MAX} onclick={() => apply.choices.push('')}
          >{t.addAnswer}</Button
        >
        <Button size="s" onclick={() => setPresent(false)}>{t.removeClosing}</Button>
      </Row>
    {/if}
  </Place>
</Section>
