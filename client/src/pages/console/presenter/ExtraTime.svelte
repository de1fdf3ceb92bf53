<script lang="ts">
  import { EXTRA_TIME_FACTOR } from '../../../../../shared/wire/deciding.ts';
  import Button from '../../../ui/Button.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { presenterWords } from './words.ts';

  /** Gives single students more time than the class's `seconds`. */
  const { classroom, seconds }: { readonly classroom: ConsoleClassroom; readonly seconds: number } = $props();

  const t = presenterWords.decisions;
  const students = $derived([...classroom.extraTime].sort((a, b) => a.name.localeCompare(b.name)));
  let chosen = $state('');

  async function give(): Promise<void> {
    await classroom.cues.extraTime(chosen, true);
    chosen = '';
  }
</script>

<label>
  {t.extraTime}
  <select bind:value={chosen}>
    <option value="">{t.chooseStudent}</option>
    {#each students.filter(({ isGiven }) => !isGiven) as { person, name } (person)}<option
        translate="no"
        value={person}>{name}</option
      >{/each}
  </select>
</label>
{#if chosen !== ''}<Button size="s" tone="primary" onclick={give}>{t.give}</Button>{/if}
{#each students.filter(({ isGiven }) => isGiven) as { person, name } (person)}
  <p>
    <bdi translate="no">{t.extended(name, seconds * EXTRA_TIME_FACTOR)}</bdi>
    <Button size="s" tone="quiet" onclick={() => void classroom.cues.extraTime(person, false)}
      >{t.takeBack}</Button
    >
  </p>
{/each}

<style>
  label,
  p {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-weight: 650;
  }
  select {
    width: 9rem;
    min-height: 2.25rem;
  }
</style>
