<script lang="ts">
  import * as v from 'valibot';
  import { digest } from '#shared/base/digest.ts';
  import CopyText from '#client/src/ui/CopyText.svelte';
  import AddressWarning from './AddressWarning.svelte';
  import LinkLanguage from './LinkLanguage.svelte';
  import ScormButton from './ScormButton.svelte';
  import ShortLink from './ShortLink.svelte';
  import { languagesOf, PAGE_LANGUAGES } from './lesson-languages.ts';
  import { linkParameters } from './link-parameters.ts';
  import { absoluteLink, asAssignment, inLanguage, lessonInFragment, resultsLink } from './links.ts';
  import { t } from './messages.ts';
  import { lastSharedAssignment, newAssignmentId, rememberSharedAssignment } from './shared-assignments.ts';
  import { TitledLesson } from './titled-lesson.ts';

  /** The ways to share the homework that `link` leads to, as a new assignment, and the way to the results. */
  type Props = {
    readonly label: string;
    readonly link: string;
    readonly text?: string;
    readonly hasPackage?: boolean;
  };
  let { label, link, text, hasPackage = true }: Props = $props();

  /** Discord allows 2,000 characters in a message, and Google Classroom 2,024 in a link. */
  const LINK_MAX = 2000;

  let wanted = $state<string | null>(null);
  const fragment = $derived(new URL(absoluteLink(link)).hash);
  const ownLesson = $derived(lessonInFragment(fragment));
  const languages = $derived.by(() => {
    const { open, course, skills } = linkParameters(fragment);
    const lesson = ownLesson ?? open;
    if (lesson !== undefined) return languagesOf(lesson);
    return course === undefined && skills === undefined ? [] : PAGE_LANGUAGES;
  });
  const language = $derived(languages.find((tag) => tag === wanted) ?? null);

  const subject = $derived(
    v.is(TitledLesson, ownLesson) ? `${ownLesson.id} ${ownLesson.words.title}` : fragment,
  );
  const content = $derived(digest(fragment));
  const { earlier, newId } = $derived({
    earlier: lastSharedAssignment(subject),
    newId: newAssignmentId(),
  });
  /** A teacher who has changed their lesson since they shared it is sending a correction, which must not lose work. */
  let isContinuing = $derived(earlier !== undefined && earlier.content !== content);
  const assignment = $derived(isContinuing && earlier !== undefined ? earlier.id : newId);
  const address = $derived(absoluteLink(inLanguage(asAssignment(link, assignment), language)));

  function onshare(): void {
    rememberSharedAssignment({ subject, id: assignment, content });
  }
</script>

<div class="homework v-stack contained">
  <b>{label}</b>
  <CopyText {label} text={address} oncopy={onshare} />
  {#if earlier !== undefined}
    <label class="h-stack gap-3 text-s">
      <input type="checkbox" bind:checked={isContinuing} />
      {t('share.continue', { id: earlier.id })}
    </label>
  {/if}
  {#if !isContinuing}<p class="text-s text-soft">{t('share.new', { id: assignment })}</p>{/if}
  <LinkLanguage {languages} {language} onchoose={(tag) => (wanted = tag)} />
  {#if ownLesson !== null && address.length >= LINK_MAX}
    <p class="warning text-s text-soft">{t('share.long', { length: address.length })}</p>
    <ShortLink lesson={ownLesson} {language} {assignment} {onshare} />
  {/if}
  <AddressWarning />
  <p class="text-s text-soft">
    {text ?? t('share.text')} <a href={resultsLink()} target="_blank">{t('share.results')}</a>
  </p>
  {#if hasPackage}
    {#key address}<ScormButton fragment={new URL(address).hash} onsave={onshare} />{/key}
  {/if}
</div>

<style>
  label {
    min-height: var(--target);
    cursor: pointer;
  }
  input {
    flex: none;
  }
  .warning {
    color: var(--info);
    font-weight: 600;
  }
</style>
