<script lang="ts">
  import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import RecoverLink from '#client/src/features/sign-in/RecoverLink.svelte';
  import { classIdOf } from '#client/src/net/classes.ts';
  import { t as refusalText } from '#client/src/text/refusals/messages.ts';
  import { resumeErrorText } from '#client/src/text/refusals/refusal-text.ts';
  import { t } from '../messages.ts';
  import ClassSummary from '#client/src/features/story/ClassSummary.svelte';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import type { ClosedClass } from '#client/src/net/status.ts';
  import { classPath, pathOf } from '#client/src/ui/router.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import { readKey } from '#client/src/net/instructor-key.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';

  /** Explains why the console cannot be opened, and what to do. */
  type Props = {
    readonly why: 'no-room' | 'no-key' | 'wrong-key' | 'ended';
    readonly code: string;
    /** Called with the key that the user enters. */
    readonly onkey?: (secret: string) => void;
    readonly closed?: ClosedClass | undefined;
    readonly replay?: string | null;
  };
  let { why, code, onkey, closed, replay: known = null }: Props = $props();

  const room = $derived(parseRoomCode(code));
  const resumeError = $derived(closed?.obstacle ?? null);
  const replay = $derived(known ?? closed?.recording ?? null);
  const title = $derived(
    {
      'no-room': t('accessError.noRoomTitle', { code: room === null ? code : formatRoomCode(room) }),
      'no-key': t('accessError.noSecretTitle'),
      'wrong-key': t('accessError.wrongTitle'),
      ended: resumeError === null ? t('accessError.endedTitle') : refusalText('cannotResume'),
    }[why],
  );
  const text = $derived(
    {
      'no-room': t('accessError.noRoom'),
      'no-key': t('accessError.noSecret'),
      'wrong-key': t('accessError.wrong'),
      ended:
        resumeError === null
          ? t('accessError.ended')
          : `${resumeErrorText(resumeError)} ${t(`accessError.remedy.${resumeError.kind}`, { id: closed?.recording ?? 'ID' })}`,
    }[why],
  );
  const asksKey = $derived(why === 'no-key' || why === 'wrong-key');
  let pasted = $state('');
  let problem: string | null = $state(null);

  function enter(event: SubmitEvent): void {
    event.preventDefault();
    const secret = readKey(pasted);
    problem = secret === null ? t('accessError.noKeyInText') : null;
    if (secret === null) return;
    onkey?.(secret);
  }
</script>

<Page {title}>
  <div class="card v-stack gap-4">
    <h1 class="text-xl"><Sentence text={title} /></h1>
    <p class="break-anywhere">{text}</p>
    {#if resumeError !== null}
      <p class="break-anywhere">
        {t('accessError.comesBack')}
      </p>
    {:else if why === 'ended' && replay !== null}
      <ClassSummary id={classroomOf(replay)} isOver />
    {/if}
    {#if asksKey && onkey !== undefined}
      <form class="v-stack gap-4" onsubmit={enter}>
        <Field
          label={t('accessError.paste')}
          type="password"
          autocomplete="off"
          required
          error={problem}
          bind:value={pasted}
        />
        <Button type="submit" tone="primary" wide>{t('accessError.pasteButton')}</Button>
      </form>
      <RecoverLink classId={() => classIdOf(code)} onrecovered={({ secret }) => onkey(secret)} />
    {/if}
    {#if replay !== null}
      <Button href={storyPath(classroomOf(replay))} tone="primary" wide>{t('accessError.replay')}</Button>
      {#if !isSolo}<Button href={classPath(classroomOf(replay))} wide>{t('accessError.manage')}</Button>{/if}
    {:else if why === 'ended' || why === 'no-room'}
      <Button href={pathOf({ name: 'recordings' })} wide>{t('accessError.classes')}</Button>
    {/if}
    <Button href={pathOf({ name: 'home' })} wide>{t('accessError.home')}</Button>
  </div>
</Page>
