<!-- Stands for the teacher's slides, whose pages the story does not have. -->
<svg viewBox="0 0 100 100">
  <rect x="26" y="28" width="56" height="38" rx="3" />
  <rect x="18" y="35" width="56" height="38" rx="3" />
  <path d="M27 46h22M27 55h38M27 63h30" />
</svg>

<style>
  svg {
    border-radius: var(--radius-m);
    background: var(--ground);
    fill: var(--surface);
    stroke: var(--line-strong);
    stroke-width: 1.5;
    stroke-linecap: round;
  }
</style>
