<script lang="ts">
  import CopyText from '../../ui/CopyText.svelte';
  import AddressWarning from './AddressWarning.svelte';
  import ScormButton from './ScormButton.svelte';
  import ShortLink from './ShortLink.svelte';
  import { absoluteLink, lessonInFragment, resultsLink } from './links.ts';
  import { lessonsWords } from './words.ts';

  /** The ways to share the homework that `link` leads to, and the way to the results. */
  type Props = {
    readonly label: string;
    readonly link: string;
    readonly text?: string;
    readonly hasPackage?: boolean;
  };
  let { label, link, text = lessonsWords.share.text, hasPackage = true }: Props = $props();

  /** Discord allows 2,000 characters in a message, and Google Classroom 2,024 in a link. */
  const LINK_MAX = 2000;

  const t = lessonsWords.share;
  const address = $derived(absoluteLink(link));
  const ownLesson = $derived(lessonInFragment(new URL(address).hash));
</script>

<div class="homework v-stack contained">
  <b>{label}</b>
  <CopyText {label} text={address} />
  {#if ownLesson !== null && address.length >= LINK_MAX}
    <p class="warning text-s text-soft">{t.long(address.length)}</p>
    <ShortLink lesson={ownLesson} />
  {/if}
  <AddressWarning />
  <p class="text-s text-soft">{text} <a href={resultsLink()} target="_blank">{t.results}</a></p>
  {#if hasPackage}{#key address}<ScormButton fragment={new URL(address).hash} />{/key}{/if}
</div>

<style>
  .warning {
    color: var(--info);
    font-weight: 600;
  }
</style>
