"use strict";
document.getElementById("page").replaceChildren();
render(data.name != null ? html`<${Results} />` : data.cluster ? html`<${Cluster} />` : html`<${Directory} />`, document.getElementById("page"));
