<script lang="ts">
  import { joinSentences } from '#shared/text/lists.ts';
  import { t } from './messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import type { RosterRow } from '../../state/roster.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t as eraseText } from '#client/src/features/erase-student/messages.ts';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import MoveTo from '../groups/MoveTo.svelte';

  /** Actions on a seat's student. Only erasing cannot be undone, so only it asks for confirmation. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly row: RosterRow;
    readonly onclose: () => void;
  };
  let { clusterConsole, row, onclose }: Props = $props();

  const control = $derived(`seat ${row.node}`);
  const isPerson = $derived(row.presence !== 'bot');
  /** The students at a shared node. An action can target any of them. */
  const sharers = $derived(clusterConsole.sharers.get(row.node) ?? []);
  let chosen: string | null = $state(null);
  const sharer = $derived(sharers.find(({ person }) => person === chosen) ?? sharers[0] ?? null);
  const who = $derived({ node: row.node, ...(sharer === null ? {} : { person: sharer.person }) });
  const ownName = $derived(sharer?.name ?? row.name);
  const removeText = $derived(withLockNotice(sharer === null ? t('removeText') : t('removeOneText')));
  let renaming = $state(false);
  let name = $state('');

  function withLockNotice(text: string): string {
    return clusterConsole.class?.locked === true ? joinSentences(text, t('unlockFirst')) : text;
  }

  function startRenaming(): void {
    name = ownName ?? '';
    renaming = true;
  }

  async function rename(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const [before, person] = [ownName, who];
    if (!(await clusterConsole.commands.people(control, { kind: 'rename', ...person, name }))) return;
    renaming = false;
    const back =
      before === null
        ? null
        : {
            label: t('renameBack'),
            run: () =>
              void clusterConsole.commands.people(control, {
                kind: 'rename',
                ...person,
                name: before,
                isFixed: false,
              }),
          };
    toasts.show(t('renamed', { name }), 'plain', back, name);
    onclose();
  }

  async function send(kind: 'remove' | 'block'): Promise<void> {
    const [called, isShared] = [ownName ?? row.node, sharer !== null];
    if (!(await clusterConsole.commands.people(control, { kind, ...who }))) return;
    const removed = withLockNotice(t(isShared ? 'removedOne' : 'removed', { name: called }));
    if (kind === 'remove') toasts.show(removed, 'plain', null, called);
    else reportBlock(called);
    onclose();
  }

  function reportBlock(called: string): void {
    const { commands, class: state } = clusterConsole;
    const text = t('blocked', { name: called });
    if (state?.locked === true) return toasts.show(text, 'plain', null, called);
    const lock = {
      label: t('lock.lock'),
      run: () => void commands.send('lock', { kind: 'lock', locked: true }),
    };
    toasts.show(`${text} ${t('lockAdvice')}`, 'plain', lock, called);
  }

  function askToErase(): void {
    clusterConsole.classroom.erasing = { cluster: clusterConsole.recording, ...who, name: ownName };
    onclose();
  }
</script>

<div class="actions v-stack">
  {#if renaming}
    <form class="h-wrap" onsubmit={rename}>
      <label>
        <span class="unseen">{t('renameLabel')}</span>
        <!-- svelte-ignore a11y_autofocus -->
        <input bind:value={name} maxlength="200" autocomplete="off" autofocus />
      </label>
      <Button size="s" type="submit" tone="primary">{t('renameButton')}</Button>
      <Button size="s" tone="quiet" onclick={() => (renaming = false)}>{t('cancel')}</Button>
    </form>
  {:else}
    {#if sharer !== null}
      <label class="who">
        {t('who')}
        <select bind:value={() => sharer.person, (person: string) => (chosen = person)}>
          {#each sharers as { person, name: each } (person)}
            <option value={person} translate="no">
              {each}
            </option>
          {/each}
        </select>
      </label>
    {/if}
    <div class="row h-wrap">
      <Button size="s" onclick={() => clusterConsole.select(row.node)}>{t('inspect')}</Button>
      {#if isPerson}
        <Button size="s" onclick={startRenaming}>{t('rename')}</Button>
        <Button size="s" title={removeText} onclick={() => send('remove')}>{t('remove')}</Button>
        <Button size="s" tone="danger" title={t('blockText')} onclick={() => send('block')}>
          {t('block')}
        </Button>
        <Button size="s" tone="danger" aria-haspopup="dialog" onclick={askToErase}>
          {eraseText('open')}
        </Button>
      {/if}
    </div>
    {#if isPerson}
      <p class="text-xs text-soft">{t('remove')}: {removeText} {t('block')}: {t('blockText')}</p>
    {/if}
    <MoveTo {clusterConsole} node={row.node} />
  {/if}
</div>

<style>
  .actions {
    padding: var(--space-2);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
  label {
    flex: 1;
  }
  input {
    width: 100%;
    min-width: 6rem;
  }
  .who {
    display: grid;
    font-size: var(--text-xs);
    font-weight: 600;
  }
</style>
