<!-- Interrupts an axis where time is compressed. It is centred on its parent's top left corner. -->
<span data-break></span>

<style>
  span {
    position: absolute;
    top: 0;
    left: 0;
    width: 0.4em;
    height: 0.7em;
    border-inline: 0.09em solid var(--ink-soft);
    background: var(--ground);
    transform: translate(-50%, -50%) skewX(-25deg);
  }
</style>
