"use strict";
document.getElementById("page").replaceChildren();
render(data.name != null ? html`<${Page} />` : data.cluster ? html`<${Cluster} />` : html`<${Directory} />`, document.getElementById("page"));
