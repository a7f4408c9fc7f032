package crosstest

import "testing"

// The PNG is rendered from an SVG image under the site's Content-Security-Policy, and the font inside that image loads asynchronously.
func TestEveryBrowserSavesTheStageAsAPNGInTheSitesFont(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.figure("/play/raft/leader-crash?at=600ms")
		p.until("the frame is drawn", `$('.lab').dataset.frame === $('.lab').dataset.k`)
		p.run(`window.blobs = [];
			URL.createObjectURL = (create => blob => { blobs.push(blob); return create(blob) })(URL.createObjectURL);
			HTMLAnchorElement.prototype.click = () => {};
			window.pixels = async blob => {
				const image = new Image();
				image.src = URL.createObjectURL(blob);
				await image.decode();
				const context = Object.assign(document.createElement('canvas'), {width: image.width, height: image.height}).getContext('2d');
				context.drawImage(image, 0, 0);
				return context.getImageData(0, 0, image.width, image.height);
			};
			window.differences = (a, b) => { let n = 0; for (let i = 0; i < a.data.length; i += 4) if (Math.abs(a.data[i] - b.data[i]) > 64) n++; return n }`)
		p.click(`document.querySelector('[data-opens=share]')`)
		p.click(`[...document.getElementById('share-menu')?.shadowRoot.querySelectorAll('button') ?? []].find(b => b.textContent.startsWith('Cluster picture as PNG'))`)
		p.until("the PNG is saved", `blobs[1]?.type === 'image/png'`)
		p.run(`window.png = await pixels(blobs[1]); window.svg = await blobs[0].text();
			const without = part => pixels(new Blob([svg.replace(part, '')], {type: 'image/svg+xml'}));
			window.textless = await without(/<text.*?<\/text>/g); window.fontless = await without(/<style.*<\/style>/)`)
		p.must("it is twice the size on screen", `png.width >= 2 * $('.cluster svg').getBoundingClientRect().width`)
		p.must("the colors are resolved", `new Set(svg.match(/fill="#\w{6}"/g)).size > 4 && !/(fill|stroke)="(?!#|none)/.test(svg)`)
		p.must("it has text", `differences(png, textless) > 1000`)
		p.must("the text is not in the fallback font", `differences(png, fontless) > 1000`)
	})
}
