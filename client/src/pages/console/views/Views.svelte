<script lang="ts">
  import { onMount } from 'svelte';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import { isTunnelUrl } from '#shared/wire/tunnel.ts';
  import { takeConsoleRequest } from '#client/src/features/own-classes/go-to-console.ts';
  import KeyOnDevice from '#client/src/features/own-classes/keys/KeyOnDevice.svelte';
  import { teacherKeys } from '#client/src/features/own-classes/keys/teacher-keys.svelte.ts';
  import type { Wall } from '#client/src/features/wall/state/wall-state.svelte.ts';
  import type { InstructorKey } from '#client/src/net/instructor-key.ts';
  import CopyText from '#client/src/ui/CopyText.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { END_CLASS_PARAMETER, pathOf } from '#client/src/ui/router.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import ConnectionHelp from '../panels/connection-help/ConnectionHelp.svelte';
  import { t as helpText } from '../panels/connection-help/messages.ts';
  import RunningClass from './RunningClass.svelte';
  import Ended from './Ended.svelte';
  import KillDialog from '../panels/menu/KillDialog.svelte';
  import LinksDialog from '../panels/menu/LinksDialog.svelte';
  import EndDialog from '../panels/menu/EndDialog.svelte';
  import FinishDialog from '../panels/menu/FinishDialog.svelte';
  import JoinCard from '../panels/menu/JoinCard.svelte';
  import Recovery from '../panels/menu/Recovery.svelte';
  import { startConsoleEffects } from '../state/console-effects.svelte.ts';
  import { followRequest } from '../state/follow-request.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import EraseSeated from '../panels/people/EraseSeated.svelte';
  import AskDialog from '../panels/poll/AskDialog.svelte';
  import CaseDialog from '../panels/quiz/CaseDialog.svelte';
  import FiveNodesDialog from '../panels/five-nodes/FiveNodesDialog.svelte';
  import DiscardDialog from '../panels/menu/DiscardDialog.svelte';
  import ExtraTimeDialog from '../panels/menu/ExtraTimeDialog.svelte';
  import CatalogueDialog from '../panels/plan/CatalogueDialog.svelte';
  import LessonFileDialog from '../panels/plan/LessonFileDialog.svelte';
  import ReplacePlanDialog from '../panels/plan/ReplacePlanDialog.svelte';
  import SpoilerDialog from '../panels/plan/SpoilerDialog.svelte';
  import ClassMenu from '../panels/menu/ClassMenu.svelte';
  import { t } from '../messages.ts';

  /** The console of a running or ended class, with the dialogs of its menu. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    /** Null until it has opened its connection. */
    readonly wall: Wall | null;
    readonly key: InstructorKey;
    readonly secret: string;
    readonly onrotated: (secret: string) => void;
  };
  let { clusterConsole, wall, key, secret, onrotated }: Props = $props();

  const { classroom } = $derived(clusterConsole);
  const joinUrl = $derived(
    clusterConsole.joinUrl ?? location.origin + pathOf({ name: 'join', code: classroom.code }),
  );
  let savedSecret = $state<string | null>(null);
  const isLinkSaved = $derived(isSolo || savedSecret === secret || key.isSaved(secret));

  function markLinkSaved(): void {
    teacherKeys.markSaved(classroom.code, secret);
    savedSecret = secret;
    classroom.setOverlay('private-link', false);
  }

  // The class's settings link here to end the class, because the console knows which answers are still unmarked.
  onMount(() => {
    const url = new URL(location.href);
    if (!url.searchParams.has(END_CLASS_PARAMETER)) return;
    url.searchParams.delete(END_CLASS_PARAMETER);
    history.replaceState(history.state, '', url);
    if (classroom.summary?.ended !== true) classroom.overlay = 'end';
  });

  onMount(() => {
    const request = takeConsoleRequest(classroom.code);
    if (request !== null) void followRequest(classroom, request);
  });

  $effect(() => startConsoleEffects(clusterConsole));
</script>

<!-- The menu comes first, so that it closes before the dialog that it opens takes the focus. -->
<ClassMenu {clusterConsole} {isLinkSaved} />

{#if classroom.summary?.ended !== true}
  <RunningClass {clusterConsole} {wall} {joinUrl} />
{:else if !classroom.isPresenting}
  <Ended {clusterConsole} />
{/if}

<CatalogueDialog {classroom} />
<LessonFileDialog {classroom} />
<ReplacePlanDialog {classroom} />
<SpoilerDialog {classroom} />
<DiscardDialog {classroom} />
<FiveNodesDialog {classroom} />
<AskDialog {classroom} />
<CaseDialog {classroom} />
<ExtraTimeDialog {classroom} />
{#if !isSolo}
  <JoinCard {clusterConsole} />
  <ConnectionHelp {clusterConsole} {secret} />
{/if}
<EndDialog {clusterConsole} />
<LinksDialog {clusterConsole} {secret} {isLinkSaved} {privateLink} {onrotated} />
<KillDialog {clusterConsole} />
{#if classroom.erasing !== null}
  <EraseSeated
    room={{ code: classroom.code, secret }}
    student={classroom.erasing}
    onclose={() => (classroom.erasing = null)}
  />
{/if}
<Dialog
  title={t('links.privateTitle')}
  bind:open={
    () => classroom.overlay === 'private-link', (open: boolean) => classroom.setOverlay('private-link', open)
  }
>
  {@render linkAndDevice()}
</Dialog>
{#if !isSolo}
  <FinishDialog
    {classroom}
    classId={classroomOf(clusterConsole.recording)}
    {secret}
    {isLinkSaved}
    privateLink={linkAndDevice}
  />
{/if}

{#snippet linkAndDevice()}
  {@render privateLink()}
  <KeyOnDevice code={classroom.code} {secret} />
{/snippet}

{#snippet privateLink()}
  <Recovery link={key.linkTo(secret, clusterConsole.origin)} onkept={markLinkSaved} />
  {#if isTunnelUrl(joinUrl)}
    <p><b>{helpText('temporaryLink')}</b></p>
    {#if !isTunnelUrl(location.origin)}
      <p>{helpText('lastingLink')}</p>
      <CopyText text={key.linkTo(secret, location.origin)} label={helpText('lastingLink')} secret size="s" />
    {/if}
  {/if}
{/snippet}
