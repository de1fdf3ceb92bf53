<script lang="ts">
  import { t as common } from '#client/src/text/messages.ts';
  import { copyText } from './copy.ts';
  import { announce } from './announce.svelte.ts';
  import Button from './Button.svelte';
  import Icon from './Icon.svelte';
  import { check, copy } from './icons.ts';

  /** A text to take away. */
  type Props = {
    readonly text: string;
    readonly label: string;
    readonly secret?: boolean;
    readonly size?: 's' | 'm';
    /** The reader has taken the text, with the button or by hand. */
    readonly oncopy?: () => void;
  };
  let { text, label, secret = false, size = 'm', oncopy }: Props = $props();

  let field = $state<HTMLInputElement>();
  let copied = $state(false);

  async function take(): Promise<void> {
    oncopy?.();
    if (await copyText(text)) {
      copied = true;
      announce(common('copied'));
      setTimeout(() => (copied = false), 2500);
      return;
    }
    field?.focus();
    field?.select();
    announce(common('selected'));
  }
</script>

<div class="copy">
  <input
    bind:this={field}
    type={secret ? 'password' : 'text'}
    readonly
    class={size}
    value={text}
    aria-label={label}
    {oncopy}
    onfocus={() => field?.select()}
  />
  <Button {size} onclick={take} aria-label={common('copyLabelled', { label })}>
    {#snippet icon()}
      {#if copied}<Icon path={check} size={18} />{:else}<Icon path={copy} size={18} />{/if}
    {/snippet}
    {copied ? common('copied') : common('copy')}
  </Button>
</div>

<style>
  .copy {
    display: flex;
    gap: var(--space-2);
  }
  input {
    flex: 1;
    /* Without a percentage, its default width would push a dialog past the edge of a phone. */
    width: 100%;
    min-width: 0;
    min-height: var(--target);
    padding: 0 var(--space-3);
    border: 1.5px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--sunken);
    font-family: var(--font-mono);
  }
  .s {
    min-height: 2.25rem;
  }
</style>
