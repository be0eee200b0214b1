package devices

import (
	"bytes"
	"crypto/rand"
	"image"
	"image/jpeg"
	"net/http"
)

// partFile is the name under which browsers request the part of an attachment that is shown.
const partFile = "page.jpg"

// An encodedPart is a part of an attachment as browsers receive it.
type encodedPart struct {
	picture image.Image // nil if there is none
	id      string      // makes browsers fetch each new part
	jpeg    []byte
}

func encodePart(picture image.Image, _ image.Point) encodedPart {
	var out bytes.Buffer
	_ = jpeg.Encode(&out, picture, &jpeg.Options{Quality: 92}) // A buffer takes everything.
	return encodedPart{picture, rand.Text(), out.Bytes()}
}

// servePart sends the part that the room sees now. It responds with status 404 to a request for any other.
func (p *webPage) servePart(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	part := p.part
	p.mu.Unlock()
	if part.picture == nil || r.URL.RawQuery != part.id {
		http.NotFound(w, r)
		return
	}

	w.Header().Set("Content-Type", "image/jpeg")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store") // It may become confidential.
	_, _ = w.Write(part.jpeg)                   // It fails only if the browser has gone.
}
