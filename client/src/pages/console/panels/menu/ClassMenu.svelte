<script lang="ts">
  import { BOARDS } from '#shared/boards/boards.ts';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import { isBuiltInPlanId } from '#shared/plans/ids.ts';
  import MakeLesson from '#client/src/features/lesson-from-run/MakeLesson.svelte';
  import { classPlanLink, meetingPlanLink } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import { fetchRecording } from '#client/src/net/recordings.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { classPath, pathOf } from '#client/src/ui/router.ts';
  import { serverPath } from '#client/src/ui/server-path.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import { fiveNodesMove } from '../five-nodes/start.ts';
  import type { ConsoleProps } from '../../frame/activity.ts';
  import { t as frameText } from '../../frame/messages.ts';
  import { t as consoleText } from '../../messages.ts';
  import type { Overlay, View } from '../../state/console-classroom.svelte.ts';
  import { groupsMove } from '../groups/group-count.ts';
  import { openOverviewBy } from '../overview/open-overview.ts';
  import { t as planText } from '../plan/messages.ts';
  import { t as quizText } from '../quiz/messages.ts';
  import ClassLanguage from './ClassLanguage.svelte';
  import { t } from './messages.ts';

  /** What is needed only now and then. What concerns the current step stands beside that step instead. */
  const { clusterConsole, isLinkSaved }: ConsoleProps & { readonly isLinkSaved: boolean } = $props();

  const id = $props.id();
  const { classroom, recording } = $derived(clusterConsole);
  const { code, lesson, isPresenting } = $derived(classroom);
  const classId = $derived(classroomOf(recording));
  const planLink = $derived.by(() => {
    const { teachingPlan } = classroom.plan.standing;
    if (teachingPlan === null) return null;
    // The page of a class's own copy asks the server, which a class in this tab does not have.
    if (isSolo) return isBuiltInPlanId(teachingPlan.id) ? meetingPlanLink(teachingPlan.id) : null;
    return classPlanLink(code);
  });
  const fiveNodes = $derived(fiveNodesMove(classroom));
  const hasTimeLimits = $derived(lesson !== null || classroom.deciding !== null);
  const hasChallenge = $derived(classroom.challengePlot !== null);
  const canRegroup = $derived(!BOARDS[classroom.roundMode].hasFixedGroups && !hasChallenge);

  function leave(move: 'restart' | 'free-play'): void {
    classroom.overlay = null;
    void classroom.lessonControls.leave(move);
  }

  function startChallenge(): void {
    classroom.overlay = null;
    void classroom.cues.challenge({ kind: 'challenge', setup: { challenge: 'available', cutOff: [] } });
  }

  function show(view: View): void {
    classroom.overlay = null;
    classroom.view = view;
  }
</script>

{#snippet opens(overlay: Overlay, label: string)}
  <Button onclick={() => (classroom.overlay = overlay)}>{label}</Button>
{/snippet}

{#snippet link(href: string, label: string)}
  <Button {href} target="_blank">{label}</Button>
{/snippet}

<Dialog
  wide
  title={frameText('menu.open')}
  bind:open={() => classroom.overlay === 'menu', (open: boolean) => classroom.setOverlay('menu', open)}
>
  <div class="groups" data-clicker-closes>
    <section aria-labelledby="{id}-teach">
      <h3 class="text-s text-accent" id="{id}-teach">{t('group.teach')}</h3>
      <Button onclick={(event) => openOverviewBy(event, classroom)}>{planText('overview')}</Button>
      {@render opens('lessons', planText('catalogue'))}
      {@render opens('ask', t('menu.ask'))}
      <Button onclick={() => classroom.chooseCase(null)}>{quizText('askCase')}</Button>
      <Button onclick={() => fiveNodes.press()}>{fiveNodes.label}</Button>
      {#if lesson === null}
        {@render opens('free-play', frameText('freePlay'))}
        {#if canRegroup}{@render opens('groups', groupsMove(clusterConsole).label)}{/if}
        {#if !isSolo && !hasChallenge}<Button onclick={startChallenge}>{t('menu.challenge')}</Button>{/if}
      {:else}
        <Button onclick={() => leave('free-play')}>{frameText('freePlay')}</Button>
        <Button onclick={() => leave('restart')}>{t('menu.restart')}</Button>
      {/if}
      {#if hasTimeLimits && !isPresenting}{@render opens('extra-time', t('extraTime.title'))}{/if}
    </section>
    <section aria-labelledby="{id}-room">
      <h3 class="text-s text-accent" id="{id}-room">{t('group.room')}</h3>
      {@render link(pathOf({ name: 'screen', code }), frameText('openWall'))}
      {#if isPresenting}
        <Button onclick={() => show('presenter')}>{frameText('presenter')}</Button>
      {:else}
        <Button onclick={() => show('mirror')}>{frameText('mirror')}</Button>
      {/if}
      {#if !isSolo}{@render opens('join', t('menu.join'))}{/if}
      {#if classroom.owner?.killable === true}{@render opens('kill', consoleText('kill.open'))}{/if}
    </section>
    <section aria-labelledby="{id}-class">
      <h3 class="text-s text-accent" id="{id}-class">{t('group.class')}</h3>
      {#if lesson === null || !isPresenting}{@render link(storyPath(classId), t('menu.replay'))}{/if}
      {#if lesson === null}<MakeLesson load={() => fetchRecording(recording)} />{/if}
      {#if !isPresenting}
        {#if !isSolo}{@render link(classPath(classId, 'marks'), t('menu.results'))}{/if}
        {#if planLink !== null}{@render link(planLink, t('menu.plan'))}{/if}
        {#if lesson !== null}{@render link(pathOf({ name: 'interview', code }), t('menu.interview'))}{/if}
        {#if !isLinkSaved}{@render opens('private-link', t('menu.privateLink'))}{/if}
        {#if !isSolo}{@render opens('links', consoleText('links.title'))}{/if}
      {/if}
    </section>
  </div>
  {#if !isSolo}<ClassLanguage {classroom} />{/if}
  <div class="foot h-stack h-wrap">
    <div class="help h-stack h-wrap gap-4">
      {@render link(serverPath('/manual/teaching/first-class.html'), t('menu.guide'))}
      {@render opens('keys', consoleText('keys.title'))}
    </div>
    {#if isSolo}
      <!-- A class that runs in this tab has no page of its own. -->
      {@render opens('end', t('menu.end'))}
    {:else}
      <p class="text-s text-soft">{t('menu.saved')}</p>
      <Button onclick={() => void classroom.finishForToday()}>{frameText('finish')}</Button>
    {/if}
  </div>
</Dialog>

<style>
  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(12rem, 100%), 1fr));
    align-items: start;
    gap: var(--space-3) var(--space-5);
  }
  section {
    display: grid;
  }
  section > :global(.button.button.button),
  .help > :global(.button.button.button) {
    justify-content: start;
    margin-inline: calc(-1 * var(--space-2));
    padding-inline: var(--space-2);
    border-color: transparent;
    font-weight: 500;
    text-align: start;
  }
  .help > :global(.button.button.button) {
    color: var(--accent);
    font-size: var(--text-s);
    font-weight: 600;
  }
  .foot {
    justify-content: space-between;
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
  p {
    flex: 1 1 12rem;
    text-align: end;
  }
</style>
