<script lang="ts">
  import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
  import { runLabel } from '#shared/teaching/slide-text.ts';
  import Picture from '../../../features/slides/Picture.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Row from '../fields/Row.svelte';
  import Select from '../fields/Select.svelte';
  import { getSession } from '../session.svelte.ts';
  import type { Option } from '../values.ts';
  import { t } from './messages.ts';

  /** Chooses the summary's picture: that of the result, or a part of any run. */
  const session = getSession();
  const { lesson, played } = $derived(session);
  const scene = $derived(played?.slides.at(-1)?.scene ?? null);
  const options = $derived<Option<string | null>[]>([
    [null, t('summaryPicture.result')],
    ...[MAIN_RUN, ...Object.keys(lesson.runs ?? {})].map((run): Option<string> => [
      run,
      t('summaryPicture.run', { run: runLabel(lesson, run) }),
    ]),
  ]);

  function choose(run: string | null): void {
    if (run === null) lesson.summary = undefined;
    else lesson.summary = run === MAIN_RUN ? {} : { run };
  }
</script>

<Row>
  <Select
    label={t('summaryPicture.label')}
    width={14}
    {options}
    value={lesson.summary === undefined ? null : (lesson.summary.run ?? MAIN_RUN)}
    onchange={choose}
  />
  {#if lesson.summary !== undefined}
    {@const { summary } = lesson}
    {#each ['from', 'until'] as const as end (end)}
      <NumberInput
        label={t(`recapTimes.${end}`)}
        scale={1000}
        value={summary[end]}
        onchange={(time) => (summary[end] = time)}
        onclear={() => (summary[end] = undefined)}
      />
    {/each}
  {/if}
</Row>
{#if lesson.summary !== undefined && scene !== null}<div class="picture"><Picture {scene} /></div>{/if}

<style>
  .picture {
    height: 13rem;
  }
</style>
