<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:p><w:pPr><w:pStyle w:val="Draft"/><w:ind w:left="120" w:right="7597"/></w:pPr><w:r><w:t xml:space="preserve">DỰ THẢO</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="3888"/><w:gridCol w:w="5183"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Superior"/><w:ind w:left="782" w:right="782"/></w:pPr><w:r><w:t xml:space="preserve">KHỐI CÁC ĐƠN VỊ THUỘC BỘ TƯ PHÁP</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Agency"/></w:pPr><w:r><w:t xml:space="preserve">CỤM THI ĐUA SỐ 1</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="1501" w:right="1501"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5183" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Nation"/></w:pPr><w:r><w:t xml:space="preserve">CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Motto"/></w:pPr><w:r><w:t xml:space="preserve">Độc lập - Tự do - Hạnh phúc</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="999" w:right="999"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Number"/></w:pPr><w:r><w:t xml:space="preserve">Số: ……/BB-CTĐ1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5183" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="PlaceDate"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:keepNext/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">BIÊN BẢN</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">Hội nghị tổng kết công tác thi đua, khen thưởng năm 2020</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">và ký kết giao ước thi đua năm 2021 của Cụm thi đua số 1</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:spacing w:after="240"/><w:ind w:left="3145" w:right="3145"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Notice"/></w:pPr><w:r><w:t xml:space="preserve">Số liệu trong văn bản này là số liệu minh họa</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Thời gian bắt đầu:</w:t></w:r><w:r><w:t xml:space="preserve"> 14 giờ 00, ngày 18 tháng 12 năm 2020.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Địa điểm:</w:t></w:r><w:r><w:t xml:space="preserve"> Phòng họp tầng 5, trụ sở Bộ Tư pháp, 58-60 Trần Phú, Ba Đình, Hà Nội.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">I. THÀNH PHẦN THAM DỰ</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Chủ trì (chủ tọa): ông Bạch Quốc An, Vụ trưởng Vụ Pháp luật quốc tế, Trưởng Cụm;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Thư ký (người ghi biên bản): bà Lê Thị Hoàng Yến, chuyên viên chính Cục Kế hoạch - Tài chính, là đơn vị Phó Trưởng Cụm năm 2020.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Caption"/></w:pPr><w:r><w:t xml:space="preserve">Bảng 1. Thành phần tham dự có quyền biểu quyết</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="863"/><w:gridCol w:w="3888"/><w:gridCol w:w="3024"/><w:gridCol w:w="1296"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">STT</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Đơn vị</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Đại diện</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Có mặt</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Văn phòng Bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật hình sự - hành chính</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật dân sự - kinh tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Tổ chức cán bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Các vấn đề chung về xây dựng pháp luật</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Kế hoạch - Tài chính</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật quốc tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Công tác phía Nam</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Hợp tác quốc tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Thanh tra Bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">11</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Công nghệ thông tin</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">12</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Vụ Thi đua - Khen thưởng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="863" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">13</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Văn phòng Đảng - Đoàn thể</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3024" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Nguyễn Trần Phương Thảo Nguyên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1296" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">x</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">II. NỘI DUNG HỘI NGHỊ</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t xml:space="preserve">1. Báo cáo tổng kết năm 2020 và phương hướng năm 2021</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:t xml:space="preserve">Thay mặt Cụm, Phó Trưởng Cụm trình bày báo cáo tổng kết. Các phong trào thi đua theo chuyên đề còn ít, chưa đều giữa các đơn vị; việc phát hiện điển hình tiên tiến để nhân rộng còn chậm. Năm 2021, Cụm đổi mới nội dung và hình thức tổ chức phong trào, gắn với nhiệm vụ chính trị của từng đơn vị.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t xml:space="preserve">2. Bỏ phiếu bình xét, suy tôn</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading3"/></w:pPr><w:r><w:t xml:space="preserve">a) Cờ thi đua Ngành Tư pháp</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Phát ra 13 phiếu, thu về 13 phiếu, hợp lệ 13 phiếu. Hội nghị thống nhất </w:t></w:r><w:r><w:rPr><w:b/><w:bCs/><w:i/><w:iCs/></w:rPr><w:t xml:space="preserve">đề nghị tặng</w:t></w:r><w:r><w:t xml:space="preserve"> các đơn vị sau (</w:t></w:r><w:r><w:rPr><w:i/><w:iCs/></w:rPr><w:t xml:space="preserve">xếp theo số phiếu từ cao xuống thấp</w:t></w:r><w:r><w:t xml:space="preserve">):</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Caption"/></w:pPr><w:r><w:t xml:space="preserve">Bảng 2. Kết quả bỏ phiếu đề nghị tặng Cờ thi đua Ngành Tư pháp</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="824"/><w:gridCol w:w="3299"/><w:gridCol w:w="1099"/><w:gridCol w:w="1100"/><w:gridCol w:w="1374"/><w:gridCol w:w="1375"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">STT</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Đơn vị</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Đồng ý</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Không đồng ý</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Tỷ lệ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Kết luận</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Văn phòng Bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">13</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">0</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">100,00%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">đề nghị</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật hình sự - hành chính</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">12</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">92,31%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">đề nghị</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật dân sự - kinh tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">11</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">84,62%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">đề nghị</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Tổ chức cán bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">76,92%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">đề nghị</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Các vấn đề chung về xây dựng pháp luật</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">69,23%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Kế hoạch - Tài chính</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">61,54%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật quốc tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">53,85%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Công tác phía Nam</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">46,15%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Hợp tác quốc tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">38,46%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Thanh tra Bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">30,77%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">11</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Công nghệ thông tin</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">23,08%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">12</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Vụ Thi đua - Khen thưởng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">11</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">15,38%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="824" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">13</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="3299" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Văn phòng Đảng - Đoàn thể</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1099" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1100" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">12</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1374" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7,69%</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1375" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="9071" w:type="dxa"/><w:gridSpan w:val="6"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Hội nghị kết thúc vào 16 giờ 45, ngày 18 tháng 12 năm 2020. Biên bản đã được đọc lại, toàn thể đại biểu nhất trí thông qua./.</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4535"/><w:gridCol w:w="4536"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4535" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">THƯ KÝ</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">(Ký, ghi rõ họ tên)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Lê Thị Hoàng Yến</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4536" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">CHỦ TỌA</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">(Ký, ghi rõ họ tên)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Bạch Quốc An</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="9071" w:type="dxa"/><w:gridSpan w:val="2"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="SentTo"/></w:pPr><w:r><w:t xml:space="preserve">Nơi nhận:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">- Vụ Thi đua - Khen thưởng (để báo cáo);</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">- Các đơn vị thuộc Cụm;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/></w:pPr><w:r><w:t xml:space="preserve">- Lưu: VT, hồ sơ Cụm.</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:headerReference w:type="first" r:id="header1"/><w:headerReference w:type="default" r:id="header2"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="1134" w:right="1134" w:bottom="1134" w:left="1701" w:header="567" w:footer="567" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>