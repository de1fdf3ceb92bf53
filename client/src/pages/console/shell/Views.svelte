<script lang="ts">
  import { isTunnelUrl } from '../../../../../shared/wire/tunnel.ts';
  import type { InstructorKey } from '../../../net/instructor-key.ts';
  import CopyText from '../../../ui/CopyText.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import LoadFailed from '../../../ui/LoadFailed.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import { isSolo } from '../../../ui/site.ts';
  import ConnectionHelp from '../connection-help/ConnectionHelp.svelte';
  import { t as helpText } from '../connection-help/messages.ts';
  import Dashboard from '../dashboard/Dashboard.svelte';
  import Ended from '../dashboard/Ended.svelte';
  import KillDialog from '../dialogs/KillDialog.svelte';
  import LinksDialog from '../dialogs/LinksDialog.svelte';
  import EndDialog from '../dialogs/EndDialog.svelte';
  import JoinCard from './JoinCard.svelte';
  import Recovery from './Recovery.svelte';
  import HealthAlerts from './HealthAlerts.svelte';
  import { startConsoleEffects } from '../state/console-effects.svelte.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import AskDialog from '../poll/AskDialog.svelte';
  import DiscardDialog from '../presenter/DiscardDialog.svelte';
  import ExtraTimeDialog from '../presenter/ExtraTimeDialog.svelte';
  import LessonDialog from '../presenter/LessonDialog.svelte';
  import ClassMenu from './ClassMenu.svelte';
  import Mirror from '../presenter/Mirror.svelte';
  import Presenter from '../presenter/Presenter.svelte';
  import SlideKeys from '../presenter/SlideKeys.svelte';
  import WhatIfView from '../presenter/WhatIfView.svelte';
  import { t } from '../messages.ts';
  import { retryLoad } from '../../../net/retry-load.ts';

  /** Shows the view that the teacher has chosen, and the dialogs that all views share. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly key: InstructorKey;
    readonly secret: string;
    readonly onrotated: (secret: string) => void;
  };
  let { clusterConsole, key, secret, onrotated }: Props = $props();

  const { classroom } = $derived(clusterConsole);
  const { lesson, shownView, foreground } = $derived(classroom);
  const joinUrl = $derived(
    clusterConsole.joinUrl ?? location.origin + pathOf({ name: 'join', code: classroom.code }),
  );
  let savedSecret = $state<string | null>(null);
  const isLinkSaved = $derived(isSolo || savedSecret === secret || key.isSaved(secret));

  const loadChallenge = () => retryLoad(() => import('../challenge/ChallengeConsole.svelte'));

  function markLinkSaved(): void {
    key.markSaved(secret);
    savedSecret = secret;
    classroom.setOverlay('private-link', false);
  }

  $effect(() => startConsoleEffects(clusterConsole));
</script>

{#if lesson !== null}<SlideKeys {classroom} />{/if}

{#if classroom.summary?.ended === true}
  <Ended {clusterConsole} />
{:else if foreground === 'challenge' && classroom.challengePlot !== null}
  {#await loadChallenge() then { default: ChallengeConsole }}
    <ChallengeConsole {clusterConsole} plot={classroom.challengePlot} />
  {:catch}
    <LoadFailed />
  {/await}
{:else if foreground === 'what-if' && lesson?.slide.whatIf !== undefined}
  <WhatIfView {clusterConsole} steps={lesson.slide.whatIf} />
{:else if lesson === null || shownView === 'controls'}
  <Dashboard {clusterConsole} {joinUrl} />
{:else if shownView === 'mirror'}
  <Mirror {classroom} {...lesson} {joinUrl} />
{:else}
  <Presenter {classroom} {...lesson} {joinUrl} {isLinkSaved}>
    {#snippet alerts()}<HealthAlerts {clusterConsole} />{/snippet}
  </Presenter>
{/if}

<!-- The menu comes first, so that it closes before the dialog that it opens takes the focus. -->
<ClassMenu {clusterConsole} {isLinkSaved} />
<LessonDialog {classroom} />
<DiscardDialog {classroom} />
<AskDialog {classroom} />
<ExtraTimeDialog {classroom} />
{#if !isSolo}
  <JoinCard {clusterConsole} />
  <ConnectionHelp {clusterConsole} {secret} />
{/if}
<EndDialog {clusterConsole} />
<LinksDialog {clusterConsole} {onrotated} />
<KillDialog {clusterConsole} />
<Dialog
  title={t('links.privateTitle')}
  bind:open={
    () => classroom.overlay === 'private-link', (open: boolean) => classroom.setOverlay('private-link', open)
  }
>
  <Recovery link={key.linkTo(secret, clusterConsole.origin)} onkept={markLinkSaved} />
  {#if isTunnelUrl(joinUrl)}
    <p><b>{helpText('temporaryLink')}</b></p>
    {#if !isTunnelUrl(location.origin)}
      <p>{helpText('lastingLink')}</p>
      <CopyText text={key.linkTo(secret, location.origin)} label={helpText('lastingLink')} secret size="s" />
    {/if}
  {/if}
</Dialog>
