<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { canonical } from '#shared/base/json.ts';
  import { demonstrationOf, drawingsOf, isRightAnswer, type PracticeCase } from '#shared/practice/cases.ts';
  import { explainItem, leadingItem } from '#shared/practice/feedback.ts';
  import { LEVELS, TOP_LEVEL, type LevelProgress } from '#shared/practice/levels.ts';
  import { skillTitle } from '#shared/practice/skill-ids.ts';
  import type { Answer, Item } from '#shared/practice/skill.ts';
  import { SKILLS } from '#shared/practice/skills.ts';
  import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import CaseFrame from './CaseFrame.svelte';
  import CaseView from './CaseView.svelte';
  import { toggled } from './choices.ts';
  import Drawings from './Drawings.svelte';
  import EngineRun from './EngineRun.svelte';
  import Feedback from './Feedback.svelte';
  import { t } from './messages.ts';
  import WorkedExample from './WorkedExample.svelte';

  /** The whole page for one case. Its owner keeps the case and the answer. */
  type Props = {
    readonly practiceCase: PracticeCase;
    readonly answer: Answer | null;
    /** It already counts the answer. Absent where cases have no ladder of levels. */
    readonly standing?: LevelProgress | undefined;
    /** Replaces the level in the header. */
    readonly subtitle?: string | undefined;
    readonly notice?: Snippet | undefined;
    /** Shows the worked example before an unanswered case. */
    readonly startsWithExample?: boolean;
    readonly nextLabel?: string | undefined;
    readonly onanswer: (answer: Answer) => void;
    readonly onnext: () => void;
    readonly onback: () => void;
  };
  const {
    practiceCase,
    answer,
    standing,
    subtitle,
    notice,
    startsWithExample = false,
    nextLabel,
    onanswer,
    onnext,
    onback,
  }: Props = $props();

  type Local = {
    readonly view: 'case' | 'introduction' | 'example' | 'watch';
    readonly chosen: Answer | null;
    /** The item that the learner tapped after answering. */
    readonly tapped: Item | null;
  };

  let main = $state<HTMLElement>();

  const isAnswered = $derived(answer !== null);
  /** Compared by content, because the owner may pass an equal case as a new object. */
  const step = $derived(canonical([practiceCase, isAnswered]));
  /** Resets with each case, and with its answer. */
  let local = $derived.by((): Local => {
    void step;
    const isIntroduced = !isAnswered && untrack(() => startsWithExample);
    return { view: isIntroduced ? 'introduction' : 'case', chosen: null, tapped: null };
  });
  const view = $derived(local.view);
  const phase = $derived(`${view} ${step}`);

  const skill = $derived(SKILLS[practiceCase.skill]);
  const question = $derived(skill.pose(practiceCase.case));
  const key = $derived(skill.key(practiceCase.case));
  const leading = $derived(answer === null ? null : leadingItem(practiceCase, answer));
  const explained = $derived(local.tapped ?? leading);
  const explanation = $derived(explained === null ? null : explainItem(practiceCase, explained));
  const isRight = $derived(answer !== null && isRightAnswer(practiceCase, answer));
  const isFinish = $derived(isRight && practiceCase.level === TOP_LEVEL && standing?.isFinished === true);
  const levelText = $derived(
    t(standing?.isFinished === true ? 'extraCase' : 'level', {
      level: practiceCase.level,
      levels: LEVELS.length,
    }),
  );
  const isBesideCase = $derived(view === 'example' || view === 'watch');

  closeOnBack(
    () => isBesideCase,
    () => show('case'),
  );

  function show(next: Local['view']): void {
    local = { ...local, view: next };
  }

  function ontap(item: Item | null): void {
    local = isAnswered
      ? { ...local, tapped: item }
      : { ...local, chosen: toggled(skill.form, local.chosen, item) };
    if (isAnswered) void tick().then(() => feedbackElement()?.scrollIntoView({ block: 'nearest' }));
  }

  function check(): void {
    if (local.chosen !== null) onanswer(local.chosen);
  }

  function feedbackElement(): HTMLElement | null {
    return main?.querySelector('[data-feedback]') ?? null;
  }

  // The pressed button is gone, so the focus goes to what is new. A repeated Enter then does nothing.
  $effect(() => {
    void phase;
    if (main === undefined) return;
    const feedback = feedbackElement();
    const start = feedback ?? main.querySelector<HTMLElement>('[data-start]');
    start?.focus({ preventScroll: true });
    if (feedback === null) main.scrollTop = 0;
    else feedback.scrollIntoView({ block: 'nearest' });
  });
</script>

<svelte:window onkeydown={(event) => event.key === 'Escape' && view !== 'case' && show('case')} />

<CaseFrame
  title={skillTitle(practiceCase.skill)}
  subtitle={isFinish ? t('finished') : (subtitle ?? levelText)}
  {isFinish}
  {standing}
  backLabel={t(isBesideCase ? 'backToCase' : 'stop')}
  onback={() => (isBesideCase ? show('case') : onback())}
  {phase}
  bind:main
>
  {@render notice?.()}
  {#if view === 'case'}
    <CaseView
      {question}
      figure={explanation?.figure ?? question.figure}
      items={skill.items(practiceCase.case)}
      choices={{
        form: skill.form,
        chosen: answer ?? local.chosen,
        key: isAnswered ? key : null,
        explained,
        ontap,
      }}
    />
    {#if explanation !== null}
      <Feedback {isRight} {isFinish} isBrowsing={explained !== leading} {explanation} />
    {/if}
  {:else if view !== 'watch'}
    <WorkedExample {practiceCase} />
  {:else if explained !== null}
    {const demonstration = $derived(demonstrationOf(practiceCase, explained))}
    {const drawings = $derived(drawingsOf(practiceCase))}
    {#if demonstration !== null}
      <EngineRun {demonstration} />
    {:else if drawings !== null}
      <Drawings {drawings} preferred={explained} />
    {/if}
  {/if}

  {#snippet buttons()}
    {#if view !== 'case'}
      <Button tone={view === 'watch' ? 'plain' : 'primary'} onclick={() => show('case')}>
        {t(isBesideCase ? 'backToCase' : 'tryCase')}
      </Button>
    {:else if isAnswered}
      <Button onclick={() => show('watch')}>{t('watch')}</Button>
      <Button tone="primary" onclick={() => onnext()}>{nextLabel ?? t('next')}</Button>
    {:else}
      <Button onclick={() => show('example')}>{t('howToSolve')}</Button>
      <Button tone="primary" disabled={local.chosen === null} onclick={check}>{t('check')}</Button>
    {/if}
  {/snippet}
</CaseFrame>
