<script lang="ts">
  import { tick } from 'svelte';
  import { isSameAnswer } from '#shared/practice/cases.ts';
  import { explainItem, leadingItem } from '#shared/practice/feedback.ts';
  import { skillTitle } from '#shared/practice/skill-ids.ts';
  import type { Answer, Item } from '#shared/practice/skill.ts';
  import { SKILLS } from '#shared/practice/skills.ts';
  import { joinSentences } from '#shared/text/lists.ts';
  import type { CaseView as ShownCase } from '#shared/wire/quiz.ts';
  import CaseFrame from '#client/src/features/practice/case/CaseFrame.svelte';
  import CaseView from '#client/src/features/practice/case/CaseView.svelte';
  import { toggled } from '#client/src/features/practice/case/choices.ts';
  import Feedback from '#client/src/features/practice/case/Feedback.svelte';
  import { askBeforeReload } from '#client/src/net/outdated.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { markNoteOf } from '../question/mark-note.ts';
  import type { CaseVoting } from './case-voting.svelte.ts';
  import { t } from './messages.ts';

  /** One case as a student answers it alone, except that the teacher decides when its answer is shown. */
  type Props = { readonly shown: ShownCase; readonly voting: CaseVoting; readonly isOnline: boolean };
  const { shown, voting, isOnline }: Props = $props();

  let main = $state<HTMLElement>();
  /** Undefined until the student taps. The answer that the server has is shown until then. */
  let draft = $state.raw<Answer | null>();
  let tapped = $state<Item | null>(null);

  const { practiceCase, key, mine, is, vote } = $derived(shown);
  const skill = $derived(SKILLS[practiceCase.skill]);
  const question = $derived(skill.pose(practiceCase.case));
  /** A set takes several taps. A single answer counts at once, as in every other vote. */
  const needsSend = $derived(skill.form === 'set');
  const sent = $derived(voting.pending ?? mine);
  const chosen = $derived.by(() => {
    if (is !== 'open') return mine;
    return draft === undefined ? sent : draft;
  });
  const isSent = $derived(chosen !== null && sent !== null && isSameAnswer(chosen, sent));
  const leading = $derived(key === null ? null : leadingItem(practiceCase, mine ?? key));
  const explained = $derived(tapped ?? leading);
  const explanation = $derived(explained === null ? null : explainItem(practiceCase, explained));
  const markNote = $derived(markNoteOf(shown));
  const status = $derived.by(() => {
    if (is === 'closed') return 'closed';
    if (is === 'graded') return mine === null ? 'noAnswer' : 'marked';
    if (chosen === null) return needsSend ? 'choose' : 'tap';
    if (!isSent) return 'unsent';
    if (voting.pending === null) return 'received';
    return isOnline ? 'sending' : 'offline';
  });

  $effect(() => askBeforeReload(() => status === 'unsent'));

  function ontap(item: Item | null): void {
    if (key !== null) tapped = item;
    else if (needsSend) draft = toggled(skill.form, chosen, item);
    else void voting.send(item === null ? [] : [item]);
  }

  function send(): void {
    if (chosen !== null) void voting.send(chosen);
  }

  $effect(() => {
    if (explained !== null)
      void tick().then(() => main?.querySelector('[data-feedback]')?.scrollIntoView({ block: 'nearest' }));
  });
</script>

<CaseFrame
  title={skillTitle(practiceCase.skill)}
  subtitle={t(vote === 2 && is === 'open' ? 'secondVote' : 'inClass')}
  standing={undefined}
  isFinish={false}
  phase={is}
  bind:main
>
  <CaseView
    {question}
    figure={explanation?.figure ?? question.figure}
    items={skill.items(practiceCase.case)}
    choices={{ form: skill.form, chosen, key, explained, ...(is !== 'closed' && { ontap }) }}
  />
  {#if explanation !== null && key !== null}
    <Feedback
      isRight={mine !== null && isSameAnswer(mine, key)}
      isFinish={false}
      isBrowsing={mine === null || explained !== leading}
      {explanation}
    />
  {/if}

  {#snippet buttons()}
    <p
      class={['text-s', status === 'unsent' || status === 'offline' ? 'text-info text-strong' : 'text-soft']}
      role="status"
    >
      {is === 'graded' && markNote !== '' ? markNote : joinSentences(t(`status.${status}`), markNote)}
    </p>
    {#if is === 'open' && needsSend}
      <Button tone="primary" disabled={chosen === null || isSent} onclick={send}>{t('send')}</Button>
    {/if}
  {/snippet}
</CaseFrame>

<style>
  p {
    flex: 1.4 1 0;
    align-self: center;
    line-height: 1.2;
  }
</style>
