<script lang="ts">
  import { happenedIn, rightIndexes } from '#client/src/text/questions.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import { wordRepeat } from '../../boards/repeated-question.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import Frame from '../../frame/Frame.svelte';
  import { headerSizeOf } from '../../slides/header-size.ts';
  import PictureSlide from '../../slides/PictureSlide.svelte';
  import QuestionChoices from '../../slides/QuestionChoices.svelte';
  import type { WallModeProps } from '../modes/mode.ts';
  import { t } from './messages.ts';

  /** An earlier question with its picture, and then the new vote beside the old one. */
  const { wall, join }: WallModeProps = $props();

  const asked = $derived(wall.classroom.question);
  const repeat = $derived(asked?.quiz?.repeat ?? null);
  const scene = $derived(repeat?.scene ?? null);
</script>

{#if asked !== null && repeat !== null}
  {const { text, given, why, kind, choices, span, is, vote, answered, counts, right } = $derived(
    wordRepeat(asked, repeat),
  )}
  {const { textScope } = $derived(repeat)}
  {const answer = $derived(
    happenedIn({
      kind,
      choices,
      unit: span?.unit ?? '',
      found: span?.found ?? null,
      right: right ?? [],
    }),
  )}
  {const headline = $derived(
    answer === null ? { text, stress: given, textScope } : { text: answer, detail: text, textScope },
  )}
  {const turnout = $derived({ answered: answered?.count ?? 0, students: answered?.of ?? 0 })}
  {const question = $derived({
    text,
    kind,
    choices,
    range: span,
    isOpen: is === 'open',
    round: vote,
    ...turnout,
  })}
  {const content = $derived({ kind: 'question', question, given, scene, goal: null } as const)}
  <Frame where={[t('repeat')]} {headline} size={headerSizeOf(headline)} {join} isSlide isPage>
    {#if answer !== null}
      <Fitted>
        <div class="result">
          <p class="legend">{t('beforeAndNow')}</p>
          <VoteChart
            {choices}
            isNumbered
            counts={[repeat.before ?? [], counts?.at(-1) ?? []]}
            right={rightIndexes(right)}
            scope={textScope}
          />
          {#if why !== null}
            <p class="why"><LessonText text={why} scope={textScope} /></p>
          {/if}
        </div>
      </Fitted>
    {:else if scene !== null}
      <PictureSlide {scene}><QuestionChoices {content} isPictured /></PictureSlide>
    {:else}
      <div class="choices"><QuestionChoices {content} isPictured={false} /></div>
    {/if}
  </Frame>
{/if}

<style>
  .result {
    display: grid;
    gap: 0.4em;
    align-content: center;
    font-size: var(--type-xl);
  }
  .legend,
  .why {
    font-size: 0.7em;
  }
  .legend {
    color: var(--ink-soft);
    text-align: end;
  }
  .choices {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.9em;
  }
</style>
