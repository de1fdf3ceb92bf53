<script lang="ts">
  import { minutesOf } from '#shared/teaching/planning/minutes.ts';
  import ExactInput from '../fields/ExactInput.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Place from '../fields/Place.svelte';
  import Row from '../fields/Row.svelte';
  import Section from '../fields/Section.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import WordsInput from '../fields/WordsInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import { t } from './messages.ts';
  import { t as placeText } from '../text/places/messages.ts';

  const session = getSession();
  const { lesson } = $derived(session);
  const { name, definition } = $derived(lesson.words.term ?? { name: '', definition: '' });

  function setTerm(term: { name: string; definition: string }): void {
    lesson.words.term = term.name === '' && term.definition === '' ? undefined : term;
  }
</script>

<Section title={t('explanation')}>
  <WordsInput name="headline" />
  {#if lesson.goal !== undefined}<WordsInput name="solution" />{/if}
  <WordsInput name="explains" rows={3} />
  <Place at="words.term">
    <Row>
      <TextInput
        label={t('termName')}
        value={name}
        onchange={(text) => setTerm({ name: text, definition })}
      />
      <TextInput
        label={t('termDefinition')}
        width={22}
        rows={2}
        value={definition}
        onchange={(text) => setTerm({ name, definition: text })}
      />
    </Row>
  </Place>
  <WordsInput name="decides" rows={2} />
  <WordsInput name="hint" rows={3} />
  <WordsInput name="interview" rows={2} />
  <WordsInput name="answer" rows={2} />
  <Place at="minutes">
    <NumberInput
      label={placeText('field.minutes')}
      {...lesson.slides && { hint: t('estimatedMinutes', { minutes: minutesOf(lesson, lesson.slides) }) }}
      value={lesson.minutes}
      onchange={(minutes) => (lesson.minutes = minutes)}
    />
  </Place>
  <Place at="id">
    <ExactInput
      label={placeText('field.id')}
      hint={t('idHint')}
      value={lesson.id}
      onchange={(id) => (lesson.id = id)}
    />
  </Place>
</Section>
