// Package exif reads which way up a photograph is.
//
// Its tests are in data/templates/logo_limits_test.go.
package exif

import (
	"bytes"
	"encoding/binary"
)

// Orientation returns the EXIF orientation, from 1 to 8, of a PNG or JPEG
// file. It returns 1 (upright) if the file has no valid orientation.
func Orientation(file []byte) int {
	if chunks, ok := bytes.CutPrefix(file, []byte("\x89PNG\r\n\x1a\n")); ok {
		return tiffOrientation(pngEXIF(chunks))
	}
	return tiffOrientation(jpegEXIF(file))
}

// exifPrefix precedes EXIF data in a JPEG file. Some programs also write it in PNG files.
const exifPrefix = "Exif\x00\x00"

// pngEXIF returns the data of the first eXIf chunk, or nil if there is none.
func pngEXIF(chunks []byte) []byte {
	const header, checksum = 8, 4
	for len(chunks) >= header+checksum {
		length := binary.BigEndian.Uint32(chunks)
		if int64(length) > int64(len(chunks)-header-checksum) {
			return nil
		}
		if string(chunks[4:header]) == "eXIf" {
			return bytes.TrimPrefix(chunks[header:header+length], []byte(exifPrefix))
		}
		chunks = chunks[header+length+checksum:]
	}
	return nil
}

// jpegEXIF returns the EXIF data that precedes the first scan of a JPEG file,
// or nil if there is none.
func jpegEXIF(file []byte) []byte {
	const fill, startOfImage, startOfScan, app1 = 0xff, 0xd8, 0xda, 0xe1
	for len(file) >= 4 && file[0] == 0xff {
		switch file[1] {
		case fill:
			file = file[1:]
		case startOfImage:
			file = file[2:]
		case startOfScan:
			return nil
		default:
			end := 2 + int(binary.BigEndian.Uint16(file[2:]))
			if end < 4 || end > len(file) {
				return nil
			}
			if data, ok := bytes.CutPrefix(file[4:end], []byte(exifPrefix)); ok && file[1] == app1 {
				return data
			}
			file = file[end:]
		}
	}
	return nil
}

// tiffOrientation returns the orientation in the first directory of EXIF data,
// which has the layout of a TIFF file. It returns 1 if there is no valid one.
func tiffOrientation(tiff []byte) int {
	const header, entrySize, orientationTag, shortType = 8, 12, 0x0112, 3
	if len(tiff) < header {
		return 1
	}
	var order binary.ByteOrder
	switch string(tiff[:4]) {
	case "II*\x00":
		order = binary.LittleEndian
	case "MM\x00*":
		order = binary.BigEndian
	default:
		return 1
	}
	directory := order.Uint32(tiff[4:])
	if int64(directory) > int64(len(tiff)-2) {
		return 1
	}
	count, entries := order.Uint16(tiff[directory:]), tiff[directory+2:]
	for ; count > 0 && len(entries) >= entrySize; count, entries = count-1, entries[entrySize:] {
		tag, valueType, value := order.Uint16(entries), order.Uint16(entries[2:]), order.Uint16(entries[8:])
		if tag == orientationTag && valueType == shortType && value >= 1 && value <= 8 {
			return int(value)
		}
	}
	return 1
}
