<script lang="ts">
  import { isSample } from '#shared/classroom/recording-id.ts';
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import type { ClassProgress } from '#shared/wire/class-progress.ts';
  import { t as keyText } from '#client/src/features/own-classes/keys/messages.ts';
  import { teacherKeys } from '#client/src/features/own-classes/keys/teacher-keys.svelte.ts';
  import RecoverLink from '#client/src/features/sign-in/RecoverLink.svelte';
  import { loadPublic, StoryLoader } from '#client/src/features/story/story-loader.svelte.ts';
  import { fetchClass } from '#client/src/net/classes.ts';
  import { InstructorKey } from '#client/src/net/instructor-key.ts';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import CopyText from '#client/src/ui/CopyText.svelte';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { CLASS_TABS, classPath, type ClassTab } from '#client/src/ui/router.ts';
  import ClassRecordings from './ClassRecordings.svelte';
  import Downloads from './Downloads.svelte';
  import { t } from './messages.ts';
  import Overview from './overview/Overview.svelte';
  import Settings from './Settings.svelte';

  /** The parts of a class's page. The address says which one is shown. `room` is null unless it is this browser's class. */
  type Props = {
    summary: ClassSummary;
    readonly room: OwnRoom | null;
    readonly progress: ClassProgress | null;
    readonly onrecovered: (room: OwnRoom) => void;
  };
  let { summary = $bindable(), room, progress, onrecovered }: Props = $props();

  const loadMarks = () => import('./marks/Marks.svelte');
  const id = $derived(summary.id);
  const tabs: readonly ClassTab[] = $derived(isSample(id) ? ['overview', 'downloads'] : CLASS_TABS);
  const shown = $derived(tabs.find((tab) => tab === router.query.get('tab')) ?? 'overview');
  const loader = new StoryLoader(() => id, loadPublic);
  /** The private link was just replaced, so the instructor has no copy of it yet. */
  let isRecovered = $state(false);

  function recover(recovered: OwnRoom): void {
    onrecovered(recovered);
    isRecovered = true;
  }

  function markSaved({ code, secret }: OwnRoom): void {
    teacherKeys.markSaved(code, secret);
    isRecovered = false;
  }

  function onchanged(changed: ClassSummary): void {
    summary = changed;
    loader.retry();
  }

  /** A correction or an erasure can change the heading's count of students, and the overview. */
  async function reload(): Promise<void> {
    onchanged(await fetchClass(id).catch(() => summary));
  }
</script>

<nav aria-label={t('tabs')}>
  {#each tabs as tab (tab)}
    <a href={classPath(id, tab)} aria-current={tab === shown ? 'page' : undefined}>{t(`tab.${tab}`)}</a>
  {/each}
</nav>
{#if isRecovered && room !== null}
  <div class="card v-stack contained">
    <p role="status">{t('newLink')}</p>
    <CopyText
      text={new InstructorKey(room.code).linkTo(room.secret, location.origin)}
      label={t('privateLink')}
      secret
    />
    <div><Button onclick={() => markSaved(room)}>{keyText('saved')}</Button></div>
  </div>
{/if}
{#if shown === 'overview'}
  <Overview classId={id} {loader} {room} {progress} />
{:else if shown === 'downloads'}
  <Downloads {id} {room} />
  <ClassRecordings {summary} {room} chapters={loader.loaded?.story.chapters ?? []} {onchanged} />
{:else if room === null}
  <div class="stranger v-stack gap-3">
    <p>{t('notYours')}</p>
    <div><RecoverLink classId={() => id} onrecovered={recover} /></div>
  </div>
{:else if shown === 'marks'}
  {#await loadMarks()}
    <p>{common('loading')}</p>
  {:then { default: Marks }}
    {#key room}
      <Marks asksStudentIds={summary.asksStudentIds} oncorrected={() => void reload()} {room} />
    {/key}
  {:catch}
    <p role="alert">{common('loadFailed')}</p>
  {/await}
{:else}
  <Settings {summary} {room} {onchanged} onerased={() => void reload()} />
{/if}

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    column-gap: clamp(var(--space-2), 2.5vw, var(--space-6));
    border-bottom: 2px solid var(--line);
    font-size: clamp(var(--text-s), 4.4vw, var(--text-m));
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    margin-bottom: -2px;
    color: var(--ink-soft);
    font-weight: 600;
    text-decoration: none;
  }
  a:hover {
    color: var(--ink);
  }
  a[aria-current] {
    padding-top: 3px;
    border-bottom: 3px solid;
    color: var(--ink);
  }
  .stranger {
    max-width: 44rem;
  }
</style>
