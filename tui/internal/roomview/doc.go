// Package roomview produces the room view: the display that the audience sees
// on a projector or in a browser.
//
// A [Scene] identifies what to show, and a [Choice] selects one. [Describe] turns
// the scene into a [Picture], whose largest text is what the chair is saying at
// that moment. The terminal ([Renderer]) and the web page are drawn from the Picture
// alone. A Picture never contains private notes, drafts, sealed totals or overtime.
// It has text of the public minutes only if the secretary has chosen that text.
// Its content is decided once (describe*.go, text_*.go). The files image_*.go place it
// on a grid, in a ceremonial or a working layout, for the Renderer and for [DrawForWeb].
// A terminal without images gets block letters (layout*.go, [Draw]).
//
// [Privacy] decides when the room view covers the secretary's own console. In
// mirrored mode, a projector copies her terminal, so the audience sees either.
// [Follower] and [Window] show the room view in another process.
//
// # Pages and images
//
// A text comes from the printed blocks of the public minutes (text_source.go). Its
// pages have one fixed capacity, so every display shows the same page. Browsers
// receive the Picture and its SVG, and reconnect after five seconds of silence.
//
// Package canvas paints real type as small tiles over blank cells. Bubble Tea
// encodes only the tiles that change, but reads no key meanwhile, so
// [terminal.PaceImages] spreads a new slide over several frames.
//
// To look at every layout in real type, and to rebuild the block letters, run:
//
//	go test ./tui/internal/roomview -run EverySample -slides FOLDER
//	go generate ./tui/internal/roomview/letters
//
// Of the UI packages it may import terminal, text, theme, widget and its own
// subpackages canvas and letters.
package roomview
