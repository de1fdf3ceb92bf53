<script lang="ts">
  import type { HeldMeeting } from '#shared/wire/class-overview.ts';
  import { isTunnelUrl } from '#shared/wire/tunnel.ts';
  import { isLocalUrl, studentsOrigin } from '#client/src/features/lesson-picker/own-address.ts';
  import CopyText from '#client/src/ui/CopyText.svelte';
  import MeetingFile from './MeetingFile.svelte';
  import { t } from './messages.ts';

  /** One meeting for those who missed it: the link to its replay, whose path is `replay`, and its story as a file. */
  type Props = {
    readonly classId: string;
    readonly meeting: HeldMeeting;
    readonly replay: string;
    readonly isReplayPublic: boolean;
  };
  const { classId, meeting, replay, isReplayPublic }: Props = $props();

  const link = $derived(studentsOrigin() + replay);
  const limit = $derived.by(() => {
    if (isLocalUrl(link)) return 'local';
    if (isTunnelUrl(link)) return 'temporary';
    return isReplayPublic ? null : 'members';
  });
</script>

<div class="v-stack contained">
  <b>{t('send.link')}</b>
  <CopyText label={t('send.link')} text={link} />
  <p class="text-s text-soft">{t('send.linkText')}</p>
  {#if limit !== null}<p class="text-info text-strong text-s">{t(`send.${limit}`)}</p>{/if}
</div>
<div class="v-stack contained">
  <b>{t('send.file')}</b>
  <p class="text-s text-soft">{t('send.fileText')}</p>
  <MeetingFile {classId} {meeting} />
</div>
