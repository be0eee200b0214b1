// Package render draws a [roomview.Picture], in a terminal or for a browser. It decides
// no content.
//
// The files image_*.go place a Picture on a grid, in a ceremonial or a working layout, for
// the [Renderer] and for [DrawForWeb]. A terminal without images gets block letters
// (layout*.go, [Draw]). A [Window] shows the room view in another process. Browsers receive
// the Picture and its SVG, and reconnect after five seconds of silence.
//
// Package canvas paints real type as small tiles over blank cells. Bubble Tea
// encodes only the tiles that change, but reads no key meanwhile, so
// [terminal.PaceImages] spreads a new slide over several frames.
//
// To look at every layout in real type, and to rebuild the block letters, run:
//
//	go test ./tui/internal/roomview/render -run EverySample -slides FOLDER
//	go generate ./tui/internal/roomview/letters
//
// Of the UI packages it may import roomview, canvas, letters, terminal, text, theme and widget.
package render
