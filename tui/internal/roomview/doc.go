// Package roomview produces the room view: the display that the audience sees
// on a projector or in a browser.
//
// A [Scene] identifies what to show, and a [Choice] selects one. [Describe] turns
// the scene into a [Picture], whose largest text is what the chair is saying at
// that moment. The terminal ([Renderer]) and the web page are drawn from the Picture
// alone. A Picture never contains private notes, drafts, sealed totals or overtime.
// It has text of the public minutes only if the secretary has chosen that text.
// The Renderer uses real type where the terminal shows images (image_*.go), and
// block letters elsewhere ([Draw]).
//
// [Privacy] decides when the room view covers the secretary's own console. In
// mirrored mode, a projector copies her terminal, so the audience sees either.
// [Follower] and [Window] show the room view in another process.
//
// Of the UI packages it may import terminal, text, theme, widget and its own
// subpackages canvas and letters.
package roomview
