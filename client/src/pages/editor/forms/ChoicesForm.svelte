<script lang="ts">
  import { CHOICES_MAX } from '../../../../../shared/teaching/question.ts';
  import Button from '../../../ui/Button.svelte';
  import { addChoice, removeChoice } from '../edits.ts';
  import Item from '../fields/Item.svelte';
  import Place from '../fields/Place.svelte';
  import RemoveButton from '../fields/RemoveButton.svelte';
  import RightAnswer from '../fields/RightAnswer.svelte';
  import Row from '../fields/Row.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { letterOf } from '../problems.ts';
  import { getSession } from '../session.svelte.ts';
  import { formWords as t, problemWords } from '../words.ts';
  import Rule from './Rule.svelte';

  const session = getSession();
  const { lesson } = $derived(session);
  const choices = $derived(lesson.choices ?? []);
</script>

<Place at="choices">
  {#each choices as fact, i (i)}
    {@const label = problemWords.choice(letterOf(i))}
    <Item at="choices[{i}]" {label}>
      <Row>
        <TextInput
          {label}
          value={lesson.words.choices[i]}
          onchange={(text) => (lesson.words.choices[i] = text)}
        />
        <RightAnswer
          group="expected"
          {label}
          checked={lesson.expected === i}
          onchange={() => (lesson.expected = i)}
        />
        <RemoveButton
          label={t.removeNamed(label)}
          disabled={choices.length <= 2}
          onclick={() => removeChoice(lesson, i)}
        />
      </Row>
      <Rule lead={t.trueIf} {fact} onchange={(changed) => (choices[i] = changed)} />
    </Item>
  {/each}
  <Row>
    <Button size="s" disabled={choices.length >= CHOICES_MAX} onclick={() => addChoice(lesson)}
      >{t.addChoice}</Button
    >
  </Row>
</Place>
