"use strict";
/** In less space, as on a phone, even the columns that fit are too narrow to read. */
const MIN_TABLE_PX = 450;

/** The width that the columns of a table needed when they last did not fit. */
const neededPx = new WeakMap();

/** Tells the styles what they cannot measure: which tables are too wide for the window, and how much of it the menu covers. */
const fitToWindow = () => {
  const overflows = box => box.scrollWidth > box.clientWidth;
  for (const box of document.querySelectorAll(".scroll")) {
    if (box.querySelector(".list")) {
      box.classList.toggle("stacked", box.clientWidth < Math.max(MIN_TABLE_PX, neededPx.get(box) ?? 0));
      if (overflows(box)) {
        neededPx.set(box, box.scrollWidth);
        box.classList.add("stacked");
      }
    }
    box.classList.toggle("cut", overflows(box));
  }
  document.documentElement.style.setProperty("--menu-height", `${document.querySelector("nav")?.offsetHeight ?? 0}px`);
};
addEventListener("resize", fitToWindow);
new MutationObserver(fitToWindow)
  .observe(document.getElementById("page"), { subtree: true, childList: true, characterData: true, attributeFilter: ["open"] });

document.getElementById("page").replaceChildren();
render(html`<${data.name != null ? Results : IS_CLUSTER_PAGE ? Cluster : Directory} />`, document.getElementById("page"));
