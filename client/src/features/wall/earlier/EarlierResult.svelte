<script lang="ts">
  import type { Chapter } from '#shared/story/model.ts';
  import type { EarlierScreen } from '#shared/wire/sequence.ts';
  import type { JoinDetails } from '../../frame/join-details.ts';
  import { entryTitle } from '../../sequence/entry-title.ts';
  import StepScreen from '../story-step/StepScreen.svelte';
  import { sectionsOf } from '../../story/sections.ts';
  import Interlude from '../notices/Interlude.svelte';

  /** An earlier round, comparison or lesson, as the player draws it. */
  type Props = { readonly screen: EarlierScreen; readonly plan: string; readonly join: JoinDetails };
  const { screen, plan, join }: Props = $props();

  const { entry, content } = $derived(screen);
  const section = $derived.by(() => {
    if (content.kind !== 'result') return undefined;
    const chapters = [content.chapter as Chapter];
    return sectionsOf({
      story: { id: '', opened: null, isOver: false, chapters, hiddenPictures: [] },
      own: null,
    })[0];
  });
  const step = $derived.by(() => {
    const steps = section?.steps ?? [];
    const key = 'steps' in entry ? entry.steps[screen.step] : 'comparison';
    const found =
      steps.find((one) => one.key === key) ?? steps.findLast(({ figure }) => figure?.kind === 'board');
    // A lesson's explanation and the reason for its answer are for reading alone, and too long for a wall.
    const { explanation: _, ...shown } = found ?? steps.at(-1) ?? {};
    if (!('key' in shown)) return null;
    const questions = shown.questions?.map((one) => (entry.kind === 'lesson' ? { ...one, why: null } : one));
    return { ...shown, ...(questions && { questions }) };
  });
</script>

{#if section === undefined || step === null}
  <Interlude {plan} title={entryTitle(entry)} {join} />
{:else}
  {#key step.key}<StepScreen chapter={section} {step} isStill frame={{ join, isPage: true }} />{/key}
{/if}
