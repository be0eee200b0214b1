package text

import "thuky/meeting/lang"

// Texts about private notes and hidden typing.
var (
	PrivateNoteTitle    = lang.Text{"Ghi riêng, không in", "Private note, not printed"}
	PrivateNoteStrip    = lang.Text{"Ghi riêng. Nhấn Enter để kết thúc.", "Private note. Press Enter to end it."}
	PrivateNoteEnd      = lang.Text{"kết thúc ghi riêng", "end the note"}
	PrivateNoteHidden   = lang.Text{"(đang ẩn)", "(hidden)"}
	PrivateNoteAsk      = lang.Text{"Ghi riêng tiếp?", "Continue your private note?"}
	PrivateNoteResume   = lang.Text{"ghi riêng tiếp", "private note"}
	PrivateNoteLeave    = lang.Text{"ghi biên bản", "minutes"}
	PrivateNoteCutShort = lang.Text{"Phần đã gõ vẫn còn, và không in.", "What you typed is kept, and does not print."}
	SlashesNotPrivate   = lang.Text{
		"Chữ sau // này sẽ được in. Muốn ghi riêng, gõ dấu cách rồi //.",
		"Not private: this // will print. For a note, type a space and //.",
	}
	SlashesPrintAbove = lang.Text{"Một dòng vừa lưu có // sẽ được in.", "A saved line has a // that will print."}
	SlashesPrintIn    = lang.Text{"Dòng “%s” có // sẽ được in.", "The // in “%s” will print."}
	RemoteKeyIgnored  = lang.Text{
		"Chữ đang ẩn: hãy chọn lệnh bằng F2.", "Text is hidden: use F2 for commands.",
	}
	CursorKeyIgnored = lang.Text{
		"Chữ đang ẩn nên con trỏ đứng yên.", "Text is hidden, so the cursor stays where it is.",
	}
)
