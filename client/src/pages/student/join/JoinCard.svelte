<script lang="ts">
  import { formatRoomCode, parseRoomCode, type RoomCode } from '#shared/classroom/room-code.ts';
  import { STUDENT_ID_MAX } from '#shared/wire/event.ts';
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { t } from '#client/src/text/join/messages.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import { myClass, sharedBrowser } from '../node/cards.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { dices } from '#client/src/ui/icons.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';

  type Props = {
    /** The classroom that the address names; null: it is still to be typed. */
    readonly code: RoomCode | null;
    readonly typed: string;
    readonly codeError: string | null;
    readonly refused: string | null;
    /** Nobody can join the class any more, or for now. */
    readonly closed: boolean;
    readonly joining: boolean;
    /** Every node has its student, and this page asks for one by itself. */
    readonly waiting: boolean;
    readonly isIdWanted: boolean;
    /** `studentId` is empty if the student says that they have none. */
    readonly onjoin: (code: string, name: string, studentId: string | undefined) => void;
    readonly onchange: () => void;
  };
  let { code, typed, codeError, refused, closed, joining, waiting, isIdWanted, onjoin, onchange }: Props =
    $props();

  // svelte-ignore state_referenced_locally
  let entered = $state(typed);
  const { identity: known, isKnown } = browserStudent;
  let name = $state(known.name);
  let studentId = $state(known.studentId);
  let hasNoId = $state(false);
  let isAskingWho = $state(false);
  let hasSaidWho = $state(false);
  let wrongCode = $state(false);
  let nameField = $state<HTMLInputElement>();
  /** A remembered ID is always in view, because it may be somebody else's. */
  // svelte-ignore state_referenced_locally
  let isIdOpen = $state(studentId !== '');

  /** An address or a long number does not belong in a name that the room may see. */
  function offerIdField(typedName: string): void {
    if (/@|\d{5}/.test(typedName)) isIdOpen = true;
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    wrongCode = code === null && parseRoomCode(entered) === null;
    if (wrongCode) return;
    isAskingWho = isKnown && !hasSaidWho && browserStudent.mayBeSomebodyElse({ name, studentId });
    if (!isAskingWho) join();
  }

  function joinAs(who: 'same' | 'other'): void {
    hasSaidWho = true;
    // The form was filled in with the earlier student's ID.
    if (who === 'other' && studentId === known.studentId) studentId = '';
    join();
  }

  function join(): void {
    browserStudent.remember({ name, studentId });
    if (hasNoId) browserStudent.noteNoId();
    onjoin(code ?? entered, name, studentId.trim() === '' && !hasNoId ? undefined : studentId);
  }

  async function pick(): Promise<void> {
    const names = await import('#shared/classroom/names-offered.ts').catch(() => null);
    // Without a connection nobody can join either, and the page says so.
    if (names === null) return;
    name = names.offerName(crypto.getRandomValues(new Uint32Array(1))[0] ?? 0);
    nameField?.focus();
  }
</script>

{#snippet idField(hint: string)}
  <Field
    label={t('studentId')}
    {hint}
    bind:value={studentId}
    oninput={() => (hasNoId = false)}
    autocomplete="off"
    autocapitalize="none"
    spellcheck="false"
    enterkeyhint="go"
    maxlength={STUDENT_ID_MAX}
  />
{/snippet}

<form class="card v-stack contained gap-4" onsubmit={submit} novalidate>
  <h1 class="text-xl">{t('title')}</h1>
  {#if code === null}
    <Field
      label={t('code')}
      hint={t('codeHint')}
      error={wrongCode || (typed !== '' && entered === typed) ? t('badCode') : null}
      bind:value={entered}
      oninput={() => (wrongCode = false)}
      mono
      autocomplete="off"
      autocapitalize="characters"
      spellcheck="false"
      enterkeyhint="next"
      maxlength={200}
      placeholder="K7M-2QD"
    />
  {:else}
    <div class="code">
      <p class="label text-s text-strong">{t('code')}</p>
      <p translate="no" class="big mono">{formatRoomCode(code)}</p>
      <Button tone="quiet" onclick={onchange}>{t('change')}</Button>
    </div>
  {/if}
  {#if !closed}
    <Field
      label={t('name')}
      hint={t('nameHint')}
      bind:value={name}
      bind:element={nameField}
      oninput={({ currentTarget }) => offerIdField(currentTarget.value)}
      autocomplete="nickname"
      enterkeyhint="go"
      maxlength={100}
    >
      {#snippet aside()}
        <Button onclick={pick} aria-label={t('pick')} title={t('pick')}>
          {#snippet icon()}<Icon path={dices} size={22} />{/snippet}
        </Button>
      {/snippet}
    </Field>
    {#if isIdWanted}
      <div>
        {@render idField(t('wantedIdHint'))}
        <label class="no-id h-stack text-s">
          <input type="checkbox" bind:checked={hasNoId} onchange={() => (studentId = '')} />
          {t('noId')}
        </label>
      </div>
    {:else}
      <details bind:open={isIdOpen}>
        <summary>{t('addStudentId')}</summary>
        {@render idField(t('studentIdHint'))}
      </details>
    {/if}
  {/if}
  {#if waiting}
    <div class="waiting" role="status">
      <p><b>{t('waiting')}</b></p>
      <p>{t('waitingText')}</p>
    </div>
  {/if}
  {#if codeError !== null || refused !== null}
    <p class="error tint-fail text-s text-fail text-strong" role="alert">
      <Sentence text={refused ?? codeError ?? ''} />
    </p>
  {/if}
  {#if closed && code !== null}
    {#await myClass() then { default: MyClass }}
      <MyClass {code} isOver />
    {/await}
  {:else}
    <Button type="submit" tone="primary" size="l" wide disabled={joining}>
      {#if waiting}
        <span>{t('asking')}</span>
      {:else if joining}
        <span>{t('joining')}</span>
      {:else}
        <span>
          {t('join')}
        </span>
      {/if}
    </Button>
    <p class="text-s text-faint">
      {t('returning')}
      {t('recorded')} <a href={pathOf({ name: 'check' })}>{common('connection.test')}</a>
    </p>
  {/if}
  {#if isKnown && !hasSaidWho}
    {#await sharedBrowser() then { NotMeButton, TakeoverDialog }}
      <NotMeButton />
      <TakeoverDialog bind:open={isAskingWho} onanswer={joinAs} />
    {:catch}
      <p class="error tint-fail text-s text-fail text-strong" role="alert">{common('loadFailed')}</p>
    {/await}
  {/if}
</form>

<style>
  form {
    padding: var(--space-5) var(--space-4) var(--space-4);
    box-shadow: var(--shadow);
  }
  .code {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
  }
  .label {
    width: 100%;
  }
  .big {
    font-size: var(--text-2xl);
    font-weight: 700;
    letter-spacing: 0.04em;
  }
  details {
    margin-block: calc(-1 * var(--space-3));
  }
  details[open] {
    margin-bottom: 0;
  }
  summary {
    font-size: var(--text-s);
    line-height: 2.75rem;
  }
  .no-id {
    min-height: var(--target);
    margin-bottom: calc(-1 * var(--space-2));
  }
  .error {
    padding: var(--space-3);
    border-radius: var(--radius-m);
  }
  .waiting {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--pending-tint);
    color: var(--pending);
  }
  @media (max-height: 36rem) {
    form {
      gap: var(--space-3);
      padding-top: var(--space-3);
    }
    h1 {
      font-size: var(--text-l);
    }
  }
</style>
