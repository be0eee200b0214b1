package pdfium

import "bytes"

// hidesLayers reports whether d has a layer that may be hidden on the screen or in print.
//
// PDFium cannot list layers, so this searches a saved copy. Unlike the original, the copy has no
// compressed dictionaries, and spells each name in one way.
func (c *child) hidesLayers(d *document) bool {
	const hasLayers, off, noneOff = "/OCProperties", "/OFF", "/OFF[]"
	// These hide content while its layer is on: by a rule, or at some magnifications.
	rules := []string{"/AnyOff", "/AllOff", "/VE[", "/VE ", "/Zoom<<", "/Zoom "}

	w := &wordCounter{onWrite: func() { c.send(reply{}) }, counts: map[string]int{}}
	w.words = append(rules, hasLayers, off, noneOff)
	c.save(d.ref, w)

	hiding := w.counts[off] - w.counts[noneOff]
	for _, rule := range rules {
		hiding += w.counts[rule]
	}
	return w.counts[hasLayers] > 0 && hiding > 0
}

// A wordCounter counts some words in the bytes that it receives, even if a word spans two writes.
type wordCounter struct {
	words   []string
	counts  map[string]int
	onWrite func()
	buffer  []byte // the end of the last write
}

func (w *wordCounter) Write(data []byte) (int, error) {
	const longestWord = 16
	old := len(w.buffer)
	w.buffer = append(w.buffer, data...)
	for _, word := range w.words {
		w.counts[word] += bytes.Count(w.buffer[max(0, old-len(word)+1):], []byte(word))
	}

	w.buffer = append(w.buffer[:0], w.buffer[max(0, len(w.buffer)-longestWord):]...)
	w.onWrite()
	return len(data), nil
}
