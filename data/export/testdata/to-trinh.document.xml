<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="3888"/><w:gridCol w:w="5183"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Superior"/></w:pPr><w:r><w:t xml:space="preserve">BỘ TƯ PHÁP</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Agency"/><w:ind w:left="150" w:right="150"/></w:pPr><w:r><w:t xml:space="preserve">BAN TỔ CHỨC HỘI NGHỊ TỔNG KẾT CỤM THI ĐUA SỐ 1</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="1234" w:right="1234"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5183" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Nation"/></w:pPr><w:r><w:t xml:space="preserve">CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Motto"/></w:pPr><w:r><w:t xml:space="preserve">Độc lập - Tự do - Hạnh phúc</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="999" w:right="999"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Number"/></w:pPr><w:r><w:t xml:space="preserve">Số: 05/TTr-CTĐ1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5183" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="PlaceDate"/></w:pPr><w:r><w:t xml:space="preserve">Hà Nội, ngày 05 tháng 01 năm 2021</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:keepNext/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">TỜ TRÌNH</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/><w:ind w:left="1417" w:right="1417"/></w:pPr><w:r><w:t xml:space="preserve">Về việc đề nghị tặng Cờ thi đua của Chính phủ và Cờ thi đua Ngành Tư pháp cho các tập thể có thành tích xuất sắc trong phong trào thi đua năm 2020</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:spacing w:after="240"/><w:ind w:left="3296" w:right="3296"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Căn cứ kết quả bỏ phiếu tại Hội nghị ngày 18 tháng 12 năm 2020, Cụm thi đua số 1 đề nghị Hội đồng Thi đua - Khen thưởng xem xét, quyết định./.</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4535"/><w:gridCol w:w="4536"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4535" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="SentTo"/></w:pPr><w:r><w:t xml:space="preserve">Nơi nhận:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">- Như trên;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">- Vụ Thi đua - Khen thưởng;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/></w:pPr><w:r><w:t xml:space="preserve">- Lưu: VT, …</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4536" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">TM. CỤM THI ĐUA</w:t><w:br/><w:t xml:space="preserve">TRƯỞNG CỤM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">(Ký, ghi rõ họ tên)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr><w:r><w:t xml:space="preserve">Bạch Quốc An</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:headerReference w:type="first" r:id="header1"/><w:headerReference w:type="default" r:id="header2"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="1134" w:right="1134" w:bottom="1134" w:left="1701" w:header="567" w:footer="567" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>