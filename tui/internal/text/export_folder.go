package text

import "thuky/meeting/lang"

// Texts about the folder for exported files.
var (
	ExportFolderName = &Command{
		Label:    lang.Text{"thư mục lưu văn bản", "folder for documents"},
		Synonyms: lang.Text{"nơi lưu, đổi thư mục, onedrive", "export folder, output, location, directory, OneDrive"},
	}
	ExportFolderOther = lang.Text{"chọn thư mục khác", "choose another folder"}
	ExportFolderHint  = lang.Text{
		"Các tệp đã xuất vẫn ở chỗ cũ. Để trống nếu muốn dùng thư mục Documents.",
		"Files that you exported earlier stay where they are. Leave empty to use Documents.",
	}
	LastExportedTo     = lang.Text{"Lần xuất gần nhất: %s", "Last exported to %s"}
	ExportFolderChosen = lang.Text{"Đã đổi thư mục lưu văn bản.", "The folder for documents has changed."}
)
